"""OpenSearch, as its `_cat` tables show it. Its one index has three shards, each with a primary and a replica."""

from collections.abc import Sequence
from typing import Any

from ...systems.base import until
from ...systems.opensearch import OpenSearch
from ..base import story
from ..opensearch import SHARDS
from .base import WRITE_SECONDS, State, Trial

INDEX = "orders"


class Roles(OpenSearch):
    """Each node holds data and can be cluster manager, except the one that the setting `ml` names."""

    def configuration(self, node: str) -> dict[str, object]:
        return super().configuration(node) | {
            # Without its plugin, ml is a dynamic role: OpenSearch lists it, and gives it no meaning.
            "node.roles": ["ml"] if node == self.setting("ml") else ["cluster_manager", "data"],
            "discovery.seed_hosts": list(map(self.ip, self.nodes)),
            # So n1 wins the first election. The others get their votes when they join.
            "cluster.initial_cluster_manager_nodes": ["n1"],
        }

    def version(self) -> str:
        return f"OpenSearch {self.call('n1', 'GET', '')['version']['number']}"


class OpenSearchTrial(Trial[Roles]):
    patience = 60
    at_once = 2
    subnet = OpenSearch.subnet

    def call(self, method: str, path: str, body: object = None) -> Any:
        return self.system.call("n1", method, path, body, 90)

    def setup(self, size: int, settings: str) -> None:
        self.system = Roles(story("elasticsearch", size, settings), self.hosts, self.folder)
        for node in self.system.nodes:
            self.system.start(node)
        self.await_nodes(size)
        index = {"number_of_shards": SHARDS, "number_of_replicas": 1}
        self.call("PUT", INDEX, {"settings": index, "mappings": {"enabled": False}})
        until("the replicas", lambda: self.call("GET", "_cluster/health")["status"] == "green")
        # A document id for each shard.
        self.ids = list({self.shard(key): key for key in range(20)}.values())
        for node in self.system.nodes:  # The first request to a JVM is slow.
            for key in self.ids:
                self.system.call(node, "PUT", f"{INDEX}/_doc/{key}?refresh", {"v": 1}, 60)
        self.await_nodes(size)

    def shard(self, key: int) -> int:
        return int(self.call("GET", f"{INDEX}/_search_shards?routing={key}")["shards"][0][0]["shard"])

    def await_nodes(self, count: int) -> None:
        def is_settled() -> bool:
            health = self.call("GET", "_cluster/health?cluster_manager_timeout=5s")
            is_busy = health["initializing_shards"] or health["relocating_shards"] or health["number_of_pending_tasks"]
            return health["number_of_nodes"] == count and not is_busy

        until("the nodes", is_settled, 400)

    def name(self, node: str) -> str:
        return node

    def stop(self, nodes: Sequence[str]) -> None:
        for node in nodes:
            self.hosts.kill(node)
        self.await_nodes(len(self.system.nodes) - len(nodes))

    def paste(self) -> str:
        tables = ("nodes", "shards", "allocation")
        return "".join(self.printed(f"curl -s '{self.ip('n1')}:9200/_cat/{table}?v'") for table in tables)

    def notes(self) -> dict[str, object]:
        """The voting configuration, which no `_cat` table shows. A node that has left may still be in it."""
        state = self.call("GET", "_cluster/state/metadata,nodes")
        voters = state["metadata"]["cluster_coordination"]["last_committed_config"]
        names = {key: node["name"] for key, node in state["nodes"].items()}
        return {"voters": sorted(names.get(voter, "gone") for voter in voters)}

    def write(self, nodes: Sequence[str]) -> None:
        """Writes to every shard. Any node passes a write on to the primary."""
        for key in self.ids:
            self.system.call(nodes[0], "PUT", f"{INDEX}/_doc/{key}?timeout={WRITE_SECONDS}s", {"v": 1}, WRITE_SECONDS)

    def set_replicas(self, count: int) -> None:
        self.call("PUT", f"{INDEX}/_settings", {"number_of_replicas": count})
        self.await_nodes(len(self.system.nodes))

    def drop_replicas(self) -> None:
        self.set_replicas(0)

    def stop_allocation(self) -> None:
        """As before a rolling restart: no node gets a new replica."""
        self.call("PUT", "_cluster/settings", {"persistent": {"cluster.routing.allocation.enable": "primaries"}})

    def leave_replicas_unassigned(self) -> None:
        self.drop_replicas()
        self.stop_allocation()
        self.set_replicas(1)


TRIAL = OpenSearchTrial
STATES: dict[str, State[OpenSearchTrial]] = {
    "healthy": State("three nodes that hold data and can be cluster manager", pairs=True),
    "ml-node": State("n1 and n2 hold data and can be cluster manager, and n3 has only the role ml", settings="ml.n3", pairs=True),
    "node-down": State("n3 was killed", down=["n3"]),
    "one-of-four-down": State("allocation is off, and n4 was killed", OpenSearchTrial.stop_allocation, size=4, down=["n4"]),
    "no-replicas": State("the index has no replicas", OpenSearchTrial.drop_replicas),
    "replicas-unassigned": State("allocation is off, and no replica is assigned", OpenSearchTrial.leave_replicas_unassigned),
    "primary-lost": State("the index has no replicas, and n3 was killed", OpenSearchTrial.drop_replicas, down=["n3"]),
}
