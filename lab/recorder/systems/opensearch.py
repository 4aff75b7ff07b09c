"""OpenSearch, used instead of Elasticsearch: one shard with a copy on each node, and the master on w1 or elected."""

import json
import threading
import time
import urllib.error
from collections.abc import Mapping
from pathlib import Path
from typing import Any, ClassVar, NamedTuple

from ..errors import Refused
from ..hosts import Hosts
from ..story import Story
from .base import System, answers, http, until

READY = "ready"
STATE = (
    "_cluster/state/cluster_manager_node,nodes,metadata,routing_table?local=true"
    "&filter_path=cluster_manager_node,nodes.*.name,metadata.cluster_coordination,routing_table.indices.kv"
)
# The watchers of all nodes share one round of questions for this long.
FRESH_SECONDS = 0.25


class View(NamedTuple):
    """One node's copy of the cluster state."""

    manager: str | None
    term: int
    voters: int
    primary: str | None


class OpenSearch(System[str]):
    settings: ClassVar[Mapping[str, str]] = {"fct": r"\d+s", "td": "async"}
    fields: ClassVar[Mapping[str, str]] = {"elected-master": "on|off"}
    verbs = ("stop",)
    env = "opensearch"
    # Loopback addresses mean development mode. On others, it demands the limits of a production machine.
    subnet = "127.77.0"

    def __init__(self, story: Story, hosts: Hosts, folder: Path) -> None:
        super().__init__(story, hosts, folder)
        self.is_elected = story.fields["elected-master"] == "on"
        self.first_manager = "n1" if self.is_elected else "w1"
        # The node that last told each client where the primary is.
        self.contacts: dict[str, str] = {}
        self.primary: str | None = None
        self.primary_expires, self.primary_lock = 0.0, threading.Lock()

    def call(self, node: str, method: str, path: str, body: object = None, timeout: float = 5) -> Any:
        return http(method, f"http://{self.ip(node)}:9200/{path}", body, timeout)

    def retrying(self) -> tuple[int, float]:
        """The simulator's default for Elasticsearch, unless the story has its own."""
        return (60, 1) if self.story.retries is None else super().retrying()

    def health(self) -> Any:
        return self.call(self.first_manager, "GET", "_cluster/health")

    def setup(self) -> None:
        for node in self.nodes if self.is_elected else ["w1", *self.nodes]:
            self.start(node)
        until("the nodes", lambda: self.health()["number_of_data_nodes"] == len(self.nodes), 400)
        if self.is_elected:  # The number of voters is odd.
            until("the voters", lambda: self.view("n1").voters == len(self.nodes) - 1 + len(self.nodes) % 2)
        home = "routing.allocation.require._name"
        settings = {"number_of_replicas": 0, home: "n1", "translog.durability": self.setting("td", "request")}
        self.call(
            self.first_manager, "PUT", "kv", {"settings": settings, "mappings": {"properties": {"v": {"type": "keyword"}}}}, 60
        )
        self.call(self.first_manager, "PUT", "kv/_settings", {"number_of_replicas": len(self.nodes) - 1, home: None}, 60)
        until("the copies", lambda: self.health()["status"] == "green")
        for node in self.nodes:  # The first request to a JVM is slow.
            self.call(node, "PUT", f"kv/_doc/{READY}", {"v": "1"}, 60)
        if self.is_elected:
            until("n1 to be the manager", lambda: all(self.view(node).manager == "n1" for node in self.nodes), 30)

    def configuration(self, node: str) -> dict[str, object]:
        common = {
            "node.name": node,
            "node.roles": ["cluster_manager" if node == "w1" else "data"],
            "node.store.allow_mmap": False,
            "network.host": self.ip(node),
            "path.data": str(self.path(f"{node}/data")),
            "path.logs": str(self.path(f"{node}/logs")),
            "discovery.seed_hosts": [self.ip("w1")],
            "cluster.initial_cluster_manager_nodes": ["w1"],
            "cluster.fault_detection.follower_check.timeout": self.setting("fct", "10s"),
            "cluster.routing.allocation.disk.threshold_enabled": False,
        }
        if not self.is_elected:
            return common
        return common | {
            "node.roles": ["cluster_manager", "data"],
            "discovery.seed_hosts": list(map(self.ip, self.nodes)),
            # Only n1 can form the cluster, so it is the first manager even if all start together.
            "cluster.initial_cluster_manager_nodes": ["n1"] if node == "n1" else [],
        }

    def start(self, node: str) -> None:
        env, config, temporary = Path(self.program("")).parent, f"{node}/config", self.path(f"{node}/tmp")
        (env / "libexec/opensearch/plugins").mkdir(exist_ok=True)  # The package lacks this folder.
        log = ["appender.c.type=Console", "appender.c.name=c", "rootLogger.level=info", "rootLogger.appenderRef.c.ref=c"]
        self.write(config, "log4j2.properties", *log)
        small = ["-Xms256m", "-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"]
        self.write(config, "jvm.options", *small, "-javaagent:agent/opensearch-agent.jar", f"-Djava.io.tmpdir={temporary}")
        self.write(config, "opensearch.yml", json.dumps(self.configuration(node)))
        self.spawn(
            node,
            env / "libexec/opensearch/bin/opensearch",
            OPENSEARCH_PATH_CONF=str(self.path(config)),
            OPENSEARCH_JAVA_HOME=str(env / "lib/jvm"),
            OPENSEARCH_TMPDIR=str(temporary),
        )

    def view(self, node: str) -> View:
        state = self.call(node, "GET", STATE, timeout=1)
        names = {key: member["name"] for key, member in state["nodes"].items()}
        copies = state["routing_table"]["indices"]["kv"]["shards"]["0"] if "routing_table" in state else []
        primary = next((names.get(copy["node"]) for copy in copies if copy["primary"] and copy["state"] == "STARTED"), None)
        votes = state["metadata"]["cluster_coordination"]
        return View(names.get(state.get("cluster_manager_node")), votes["term"], len(votes["last_committed_config"]), primary)

    def ask_any_node(self, client: str) -> str:
        """Starts with the node that answered last. Skips a node without a manager, since its view may be old."""
        for node in sorted(self.nodes, key=lambda node: node != self.contacts.get(client)):
            try:
                view = self.view(node)
            except OSError:
                continue
            if view.manager and view.primary:
                self.contacts[client] = node
                return view.primary
        raise Refused("no node knows a primary")

    def managed_primary(self) -> str | None:
        """The primary according to the manager with the highest term. None without a manager."""
        with self.primary_lock:
            if time.monotonic() > self.primary_expires:
                views = [view for node, view in answers(self.view, self.nodes).items() if view.manager == node]
                self.primary = max(views, key=lambda view: view.term).primary if views else None
                self.primary_expires = time.monotonic() + FRESH_SECONDS
            return self.primary

    def who_leads(self, client: str) -> str:
        if self.is_elected:
            return self.ask_any_node(client)
        shards = self.call("w1", "GET", "_cat/shards/kv?format=json&local=true", timeout=2)
        return str(next(row["node"] for row in shards if row["prirep"] == "p" and row["state"] == "STARTED"))

    def connect(self, node: str) -> str:
        return node

    def request(self, node: str, method: str, path: str, body: object) -> Any:
        try:
            return self.call(node, method, path, body, self.timeout)
        except urllib.error.URLError as error:
            if isinstance(error.reason, ConnectionRefusedError):
                raise Refused(error) from error
            raise

    def put(self, link: str, key: str, value: str | None) -> None:
        self.request(link, "DELETE" if value is None else "PUT", f"kv/_doc/{key}", None if value is None else {"v": value})

    def get(self, link: str, key: str) -> str | None:
        found = self.request(link, "GET", "kv/_mget", {"ids": [key]})["docs"][0]
        if "error" in found:
            raise Refused(found["error"]["type"])
        return str(found["_source"]["v"]) if found["found"] else None

    def leads(self, node: str) -> bool:
        """The master's opinion, since a node that is cut off has none."""
        return (self.managed_primary() if self.is_elected else self.who_leads("o1")) == node

    def local_documents(self, node: str) -> dict[str, str]:
        """Gets each key of the story. A search would need a refresh, and that needs a manager."""
        keys = sorted({READY, *(event.text(0) for event in self.story.script if event.verb == "put")})
        documents = self.call(node, "GET", "kv/_mget?preference=_only_local", {"ids": keys})["docs"]
        if errors := [found["error"] for found in documents if "error" in found]:
            raise Refused(errors[0]["type"])
        return {found["_id"]: found["_source"]["v"] for found in documents if found["found"] and found["_id"] != READY}

    def dump(self, node: str) -> dict[str, str]:
        if self.is_elected:
            return self.local_documents(node)
        self.call(node, "POST", "kv/_refresh", timeout=20)
        hits = self.call(node, "GET", "kv/_search?size=1000&preference=_only_local", timeout=20)["hits"]["hits"]
        return {hit["_id"]: hit["_source"]["v"] for hit in hits if hit["_id"] != READY}

    def version(self) -> str:
        return f"OpenSearch {self.call(self.first_manager, 'GET', '')['version']['number']}"
