"""Redis with three Sentinels, each on a host of its own, as redis-cli shows it."""

import time
from collections.abc import Sequence

from ...systems.base import until
from ...systems.redis import Sentinel
from ..base import story
from .base import State, Trial

SENTINELS = ("w1", "w2", "w3")
PORT = 26379
# A Sentinel asks each server for INFO every 10 s.
INFO_SECONDS = 12


class SeparateSentinels(Sentinel):
    def sentinels(self) -> list[tuple[str, int]]:
        return [(host, PORT) for host in SENTINELS]


class SentinelTrial(Trial[SeparateSentinels]):
    patience = 90
    services = SENTINELS

    def setup(self, size: int, settings: str) -> None:
        self.system = SeparateSentinels(story("redis", size, settings), self.hosts, self.folder)
        self.system.setup()
        # Without a terminal, redis-cli would leave out the numbers and quotes that a user sees.
        self.provide("redis-cli", [self.system.program("redis-cli"), "--no-raw"])
        time.sleep(INFO_SECONDS)

    def name(self, node: str) -> str:
        return f"{self.ip(node)}:6379"

    def sentinel(self, command: str) -> str:
        return f"redis-cli -h {self.ip('w1')} -p {PORT} sentinel {command} m"

    def stop(self, nodes: Sequence[str]) -> None:
        for node in nodes:
            self.hosts.kill(node)
        until("the Sentinel to notice", lambda: self.shell(self.sentinel("replicas")).count("s_down") == len(nodes))

    def paste(self) -> str:
        master = f"redis-cli -h {self.ip('n1')}"
        commands = [f"{master} info replication", self.sentinel("ckquorum"), f"{master} config get min-replicas-to-write"]
        return "".join(map(self.printed, [*commands, self.sentinel("master"), self.sentinel("replicas")]))

    def notes(self) -> dict[str, object]:
        return {"leader": self.name(self.system.who_leads("o1"))}

    def write(self, nodes: Sequence[str]) -> None:
        """Writes to the master that a Sentinel names, as client libraries do."""
        with self.system.connect(self.system.who_leads("o1")) as link:
            self.system.put(link, "k", "v")

    def lose_quorum(self) -> None:
        for host in SENTINELS[1:]:
            self.hosts.kill(host)
        until("the Sentinel to notice", lambda: "NOQUORUM 1 usable" in self.shell(self.sentinel("ckquorum"), check=False))

    def lose_sentinel(self) -> None:
        self.hosts.kill(SENTINELS[-1])
        until("the Sentinel to notice", lambda: "OK 2 usable" in self.shell(self.sentinel("ckquorum")))

    def forbid_promotion(self) -> None:
        for node in self.system.nodes[1:]:
            self.system.set_priority(node, 0)
        time.sleep(INFO_SECONDS)

    def cut_off(self) -> None:
        self.hosts.cut(["n2"], ["n1"], both_ways=True)
        time.sleep(2 * INFO_SECONDS)


TRIAL = SentinelTrial
STATES: dict[str, State[SentinelTrial]] = {
    "healthy": State("a master, two replicas and three Sentinels", pairs=True),
    "no-quorum": State("two of the three Sentinels were killed", SentinelTrial.lose_quorum, pairs=True),
    "sentinel-down": State("one of the three Sentinels was killed", SentinelTrial.lose_sentinel),
    "replica-down": State("n3 was killed", down=["n3"]),
    "replica-cut-off": State("the only replica reaches the Sentinels, but not the master", SentinelTrial.cut_off, size=2),
    "priority-zero": State("both replicas have priority 0", SentinelTrial.forbid_promotion),
    "min-replicas-down": State("min-replicas-to-write is 1, and n3 was killed", settings="mrw.1", down=["n3"]),
    "min-replicas-pair": State("min-replicas-to-write is 1, with one replica", size=2, settings="mrw.1"),
    "min-replicas-three": State("min-replicas-to-write is 1, with two replicas", settings="mrw.1", pairs=True),
}
