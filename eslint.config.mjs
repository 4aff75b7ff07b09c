// ESLint's recommended rules, for all JavaScript that xtask/node/exempt.txt doesn't list.
import js from "@eslint/js";
import globals from "globals";
import { EXEMPT, FOREIGN, checkedFiles, runtimeOf } from "./xtask/node/scope.mjs";

export default [
  { ignores: [...EXEMPT, ...FOREIGN] },
  js.configs.recommended,
  ...checkedFiles().map((file) => ({ files: [file], languageOptions: { globals: globals[runtimeOf(file)] } })),
];
