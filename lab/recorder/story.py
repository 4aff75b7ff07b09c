"""A story, read from an address of the simulator. Anything that the lab can't play is refused."""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from urllib.parse import parse_qsl, unquote

from .errors import LabError

# The fields that the lab plays on every system, and the values that it accepts for each.
FIELDS = {
    "v": "2",
    "show": ".*",
    # The versions that the lab has. Others have other defaults.
    "sys": r"cassandra.5-0|elasticsearch.[89]|etcd.3-4|galera.4|kafka.4-1|mariadb.10-11|mongodb.8-0|mysql.9-x"
    r"|postgresql.18|redis.8-0|redis-cluster.8-0|valkey.9-0|zookeeper.3-8"
    r"|automerge.3|couchdb.3|hdfs.3|pglogical.2-4|yjs.13",
    "set": ".*",
    "nodes": "[1-9]",
    "clients": "[1-9]",
    "timeout": ".*",
    "retry": ".*",
    "until": ".*",
    "do": ".*",
    # The bridge and the disks add no delay. The simulator needs some, and a millisecond is close enough.
    "link": r"all\.const\.1ms",
    "disk": r"all\.1ms",
}
REQUESTS = ("put", "get", "del")
FAULTS = ("cut", "cut1", "split", "heal", "kill", "crash", "up", "pause", "pin")
UNITS = {"": 1e-3, "us": 1e-6, "ms": 1e-3, "s": 1.0, "min": 60.0}


def seconds(text: str) -> float:
    """Reads a time of an address. Without a unit, it is in milliseconds."""
    found = re.fullmatch(r"(\d+)([a-z]*)", text)
    if not found or found[2] not in UNITS:
        raise LabError(f"the lab can't read the time {text}")
    return int(found[1]) * UNITS[found[2]]


@dataclass(frozen=True)
class Event:
    at: float
    verb: str
    words: tuple[str, ...]

    def __str__(self) -> str:
        return ".".join([self.verb, *self.words])

    def named(self, letter: str) -> str | None:
        """The client (`c`) or the node (`n`) that a request names."""
        return next((word for word in self.options() if word[0] == letter), None)

    def text(self, place: int) -> str:
        """The key (0) or the value (1) of a request. An address has `-2E` for a dot."""
        text = unquote(self.words[place].replace("-", "%"))
        if not re.fullmatch(r"[\w.:-]{1,20}", text, re.ASCII):
            raise LabError(f"the lab can't store “{text}”: use up to 20 letters, digits and . : - _")
        return text

    def options(self) -> tuple[str, ...]:
        return self.words[2 if self.verb == "put" else 1 :]


class Story:
    def __init__(self, address: str) -> None:
        self.address = address
        self.fields = fields = dict(parse_qsl(address))
        if "sys" not in fields and fields.get("repl") != "raft":
            raise LabError("the lab needs a system: add a line such as `system: redis`, or `replication: raft` for etcd")
        self.system = fields.get("sys", "etcd").split(".")[0]
        self.settings = dict(item.split(".", 1) for item in fields.get("set", "").split("_") if "." in item)
        self.nodes = self._numbered("n", "nodes")
        self.clients = self._numbered("c", "clients")
        self.timeout, self.until = seconds(fields["timeout"]), seconds(fields["until"])
        retries, _, wait = fields.get("retry", "").partition(".")
        self.retries = int(retries) if retries else None
        self.retry_wait = seconds(wait or "0")
        lines = [line.split(".") for line in fields["do"].split("_") if line != "none"]
        events = [each for at, verb, *words in lines for each in self._for_each_node(Event(seconds(at), verb, tuple(words)))]
        self.script = sorted(events, key=lambda event: event.at)

    def _numbered(self, letter: str, field: str) -> list[str]:
        count = self.fields.get(field, "1")
        if not re.fullmatch(FIELDS[field], count):
            raise LabError(f"the lab can't play {field}={count}: give a number from 1 to 9")
        return [f"{letter}{number + 1}" for number in range(int(count))]

    def centre(self, node: str) -> int:
        """The data centre of a node, counted from 1."""
        return self.nodes.index(node) * int(self.fields.get("dcs", 1)) // len(self.nodes) + 1

    def skew(self, actor: str) -> float:
        """The seconds by which the clock of a node or a client is ahead."""
        skews = dict(item.split(".") for item in self.fields.get("skew", "").split("_") if item)
        return seconds(skews.get(actor, "0"))

    def _for_each_node(self, event: Event) -> list[Event]:
        if event.verb not in ("kill", "crash", "up") or not re.fullmatch(r"d\d", event.words[0]):
            return [event]
        return [Event(event.at, event.verb, (node,)) for node in self.nodes if f"d{self.centre(node)}" == event.words[0]]

    def check(self, fields: Mapping[str, str], settings: Mapping[str, str], verbs: tuple[str, ...]) -> None:
        """Refuses the story if it needs more than the common fields and verbs, and those that its system adds."""
        for kind, given, known in (("", self.fields, {**FIELDS, **fields}), ("the setting ", self.settings, settings)):
            for key, value in given.items():
                if key not in known or not re.fullmatch(known[key], value):
                    raise LabError(f"the lab can't play {kind}{key}={value} on {self.system}: see docs/lab.md")
        for event in self.script:
            if event.verb not in (*REQUESTS, *FAULTS, *verbs):
                raise LabError(f"the lab can't play the event {event} on {self.system}")
            for place in range(len(event.words) - len(event.options()) if event.verb in REQUESTS else 0):
                event.text(place)
            for name in self._names(event):
                if name not in (*self.nodes, *self.clients, "w1"):
                    raise LabError(f"the lab can't play {name} in the event {event}: name a node or a client")

    @staticmethod
    def _names(event: Event) -> list[str]:
        if event.verb in REQUESTS:
            return list(event.options())
        if event.verb == "transfer":
            return list(event.words[1:])
        words = event.words[:1] if event.verb == "pause" else event.words
        return [name for word in words for name in word.split("-")]
