//! Ketama in two memcached clients: libmemcached 1.1.4 (`hosts.cc`), which PHP and pylibmc use, and uhashring 2.5. They differ in
//! the names that they hash, and in how they round. Where the C code uses `char`, we treat bytes as signed, as on x86.

use super::continuum::{Continuum, sent, total_weight};
use crate::{
    hash::HashFn,
    key_lookup::{
        KeyType, Lookup, Node, NodeUse, Placement, Product, Refusal, Request, Setting, System,
        explanation::AS_SENT,
    },
    util::OrderBy,
};
use alloc::{format, string::String, vec::Vec};

const DEFAULT_PORT: u16 = 11_211;
const MODE: Setting =
    Setting::word("mode", "Distribution", &["weighted", "ketama", "consistent", "spy", "modula"]);
const HASH: Setting = Setting::word(
    "hash",
    "Hash",
    &["default", "one_at_a_time", "md5", "crc", "fnv1_32", "fnv1a_32", "fnv1_64", "fnv1a_64"],
);
const SORT_HOSTS: Setting = Setting::flag("sortHosts", "Sort the servers");

pub(super) const LIBMEMCACHED: System = System {
    id: "ketama",
    product: Product::Ketama,
    name: "Memcached, libmemcached",
    hash: "the 32-bit hash of the key",
    partition: "point",
    owner: "The client chooses the server. This is its choice while all servers are up.",
    settings: &[MODE, HASH, SORT_HOSTS],
    nodes: NodeUse::Weights,
    repeats_nodes: false,
    key_types: KeyType::TEXT_OR_BYTES,
    number_type: Some(KeyType::TEXT),
    columns: 1,
    look_up: libmemcached,
};

pub(super) const UHASHRING: System = System {
    id: "uhashring",
    product: Product::Uhashring,
    name: "Memcached, uhashring",
    settings: &[],
    key_types: &[KeyType::TEXT],
    look_up: uhashring,
    ..LIBMEMCACHED
};

fn libmemcached(request: &Request) -> Result<Lookup, Refusal> {
    let mode = request.text(&MODE)?;
    let function = match (request.text(&HASH)?, mode) {
        ("default", "weighted" | "spy") => "md5",
        ("default", _) => "one_at_a_time",
        (function, _) => function,
    };
    let mut servers = request.servers()?.to_vec();
    if request.flag(&SORT_HOSTS) {
        servers.order_by(|a, b| address(a).cmp(&address(b)));
    }
    let continuum = (mode != "modula").then(|| continuum(&servers, mode, function));
    let naming = match mode {
        "spy" => "Its points are hashes of `/host:port-0`, `/host:port-1` and so on.",
        _ => "Its points are hashes of `host:port-0`, `host:port-1` and so on. The port 11211 is left out.",
    };
    request.each_key(|key, explain| {
        explain.bytes(&key[0].bytes, AS_SENT);
        let hash = digest(function, &key[0].bytes);
        explain.step("Hash", hash, format_args!("32 bits from the function `{function}`."));
        let placement = if let Some(continuum) = &continuum {
            continuum.place(hash, hash, naming, explain)
        } else {
            let (count, at) = (servers.len(), hash as usize % servers.len());
            explain.step("Position", at, format_args!("`{hash} mod {count}`. There is no ring."));
            explain.step(
                "Server",
                &servers[at].id,
                "The server at this position in the list, counted from 0.",
            );
            explain.cells(at, count, &|at| (format!("{at}"), servers.get(at)));
            Placement::new(hash, at).on([&servers[at]])
        };
        Ok(sent("libmemcached sends", placement, explain))
    })
}

fn continuum<'a>(servers: &'a [Node], mode: &str, function: &str) -> Continuum<'a> {
    // Adding a server with a weight switches to weighted ring points, but doesn't change how keys are hashed.
    let is_weighted = matches!(mode, "weighted" | "spy") || servers.iter().any(|server| server.weight > 1);
    let total = total_weight(servers) as f32;
    Continuum::new(servers, &|server| {
        let name = match address(server) {
            (host, port) if mode == "spy" => format!("/{host}:{port}"),
            (host, DEFAULT_PORT) => String::from(host),
            (host, port) => format!("{host}:{port}"),
        };
        if !is_weighted {
            return (0..100).map(|index| digest(function, format!("{name}-{index}").as_bytes())).collect();
        }
        // The rounding errors of 32-bit floats can cost a server four points.
        let share = server.weight as f32 / total;
        md5_points(&name, (share * 160.0 / 4.0 * servers.len() as f32 + 1e-10) as u64)
    })
}

fn uhashring(request: &Request) -> Result<Lookup, Refusal> {
    let servers = request.servers()?;
    let (digests, total) = (40 * servers.len() as u64, total_weight(servers));
    let continuum =
        Continuum::new(servers, &|server| md5_points(&server.id, digests * u64::from(server.weight) / total));
    request.each_key(|key, explain| {
        explain.bytes(&key[0].bytes, AS_SENT);
        let [hash, ..] = md5_words(&key[0].bytes);
        explain.step("Hash", hash, "The first 4 bytes of their MD5, low byte first.");
        let naming =
            "Its points are hashes of `name-0`, `name-1` and so on, with the name exactly as you wrote it.";
        // A key whose hash equals a ring point belongs to the next point.
        let placement = continuum.place(hash, hash.wrapping_add(1), naming, explain);
        Ok(sent("uhashring sends", placement, explain))
    })
}

fn address(server: &Node) -> (&str, u16) {
    let (host, port) = server.address();
    (host, port.unwrap_or(DEFAULT_PORT))
}

fn md5_points(name: &str, digests: u64) -> Vec<u32> {
    (0..digests).flat_map(|index| md5_words(format!("{name}-{index}").as_bytes())).collect()
}

fn md5_words(bytes: &[u8]) -> [u32; 4] {
    let digest = HashFn::Md5.point(bytes).0.swap_bytes();
    [0, 32, 64, 96].map(|shift| (digest >> shift) as u32)
}

/// The hash functions of libhashkit. A 64-bit FNV can be computed in 32 bits here, because the lower half of the hash depends only
/// on the lower halves of its constants.
fn digest(function: &str, bytes: &[u8]) -> u32 {
    let signed = bytes.iter().map(|byte| i32::from(byte.cast_signed()).cast_unsigned());
    let (basis, prime) =
        if function.ends_with("64") { (0x8422_2325, 0x1b3) } else { (0x811c_9dc5, 0x0100_0193) };
    match function {
        "md5" => md5_words(bytes)[0],
        "crc" => HashFn::Crc32.word(bytes) as u32 >> 16 & 0x7fff,
        "fnv1_32" | "fnv1_64" => signed.fold(basis, |hash: u32, byte| hash.wrapping_mul(prime) ^ byte),
        "fnv1a_32" | "fnv1a_64" => signed.fold(basis, |hash: u32, byte| (hash ^ byte).wrapping_mul(prime)),
        _ => one_at_a_time(signed),
    }
}

/// Bob Jenkins's one-at-a-time hash.
fn one_at_a_time(bytes: impl Iterator<Item = u32>) -> u32 {
    let stir = |hash: u32, left: u32, right: u32| {
        let hash = hash.wrapping_add(hash << left);
        hash ^ hash >> right
    };
    let hash = stir(bytes.fold(0, |hash: u32, byte| stir(hash.wrapping_add(byte), 10, 6)), 3, 11);
    hash.wrapping_add(hash << 15)
}
