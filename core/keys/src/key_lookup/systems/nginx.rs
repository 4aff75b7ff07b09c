//! nginx 1.22, `hash $key [consistent]` in an upstream: `ngx_http_upstream_hash_module.c`. A node's id is the text after `server`.
//! Failed servers and names with several addresses are left out.

use super::continuum::{Continuum, sent, total_weight};
use crate::{
    hash::HashFn,
    key_lookup::{
        Explanation, KeyType, Lookup, Node, NodeUse, Placement, Product, Refusal, Request, Setting, System,
    },
};
use alloc::{format, vec::Vec};

const POINTS_PER_WEIGHT: u64 = 160;
const CONSISTENT: Setting = Setting::flag("consistent", "consistent");

pub(super) const NGINX: System = System {
    id: "nginx",
    product: Product::Nginx,
    name: "nginx",
    hash: "CRC-32 of the key",
    partition: "point",
    owner: "This is nginx’s choice while all servers are up.",
    settings: &[CONSISTENT],
    nodes: NodeUse::Weights,
    repeats_nodes: false,
    key_types: KeyType::TEXT_OR_BYTES,
    number_type: Some(KeyType::TEXT),
    columns: 1,
    look_up,
};

fn look_up(request: &Request) -> Result<Lookup, Refusal> {
    let servers = request.servers()?;
    let total = total_weight(servers);
    let continuum = if request.flag(&CONSISTENT) {
        Continuum::check_size(total * POINTS_PER_WEIGHT)?;
        Some(Continuum::new(servers, &points))
    } else {
        None
    };
    request.each_key(|key, explain| {
        explain.bytes(&key[0].bytes, "The text after `hash` in the upstream, with its variables filled in.");
        let hash = HashFn::Crc32.word(&key[0].bytes) as u32;
        if key[0].bytes.is_empty() {
            explain.step("Server", "any", "nginx doesn’t hash an empty key. It uses round robin.");
            explain.conclude("nginx sends", format_args!("to the servers in turn"));
            return Ok(Placement::anywhere(hash));
        }
        explain.step("Hash", hash, "CRC-32 of these bytes.");
        let placement = match &continuum {
            Some(continuum) => continuum.place(hash, hash, "It has 160 points per unit of weight.", explain),
            None => by_weight(hash, servers, total, explain),
        };
        Ok(sent("nginx sends", placement, explain))
    })
}

fn by_weight(hash: u32, servers: &[Node], total: u64, explain: &mut Explanation) -> Placement {
    let server_at = |position: u64| {
        let mut end = 0;
        servers.iter().find(|server| {
            end += u64::from(server.weight);
            position < end
        })
    };
    let bits = u64::from(hash >> 16 & 0x7fff);
    let position = bits % total;
    explain.step(
        "Position",
        position,
        format_args!("Take bits 16 to 30, then `{bits} mod {total}`, the total weight."),
    );
    let placement = Placement::new(hash, position).on(server_at(position));
    let rule = "In list order, each server takes one position per unit of weight.";
    explain.step("Server", placement.owner().unwrap_or_default(), rule);
    explain.cells(position as usize, total as usize, &|at| (format!("{at}"), server_at(at as u64)));
    placement
}

/// Each point is the CRC-32 of the host, a zero byte, the port and the previous point.
fn points(server: &Node) -> Vec<u32> {
    let (host, port) = match (server.id.strip_prefix("unix:"), server.id.rsplit_once(':')) {
        (Some(path), _) => (path, ""),
        (_, Some((host, port))) if port.bytes().all(|digit| digit.is_ascii_digit()) => (host, port),
        _ => (&*server.id, ""),
    };
    let mut bytes = [host.as_bytes(), &[0], port.as_bytes(), &[0; 4]].concat();
    let previous = bytes.len() - 4;
    let next = |_| {
        let point = HashFn::Crc32.word(&bytes) as u32;
        bytes[previous..].copy_from_slice(&point.to_le_bytes());
        point
    };
    (0..u64::from(server.weight) * POINTS_PER_WEIGHT).map(next).collect()
}
