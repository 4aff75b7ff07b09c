// Runs every check of the compiled module, in Node.js or in a browser. Returns the names of those that passed and failed.
async (bytes) => {
  const module = await WebAssembly.compile(bytes);
  // Plotters links wasm-bindgen, but no check calls into it.
  const unused = () => { throw new Error("a check called JavaScript"); };
  const imports = new Proxy({}, { get: () => new Proxy({}, { get: () => unused }) });
  const result = { passed: [], failed: [] };
  for (const { name } of WebAssembly.Module.exports(module).filter(({ name }) => name.endsWith("_everywhere"))) {
    // A failed assertion traps, and leaves the instance unusable.
    const { exports } = await WebAssembly.instantiate(module, imports);
    try {
      exports[name]();
      result.passed.push(name);
    } catch {
      result.failed.push(name);
    }
  }
  return result;
}
