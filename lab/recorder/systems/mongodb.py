"""A MongoDB replica set. The clients are the real driver, which finds the primary and retries once."""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from functools import cached_property
from typing import Any, ClassVar

import pymongo
from pymongo.client_session import ClientSession
from pymongo.collection import Collection

from ..errors import LabError, Refused
from ..story import Story
from .base import NUMBER, System, until

Document = dict[str, Any]
READY = "-ready"
# The driver's default for serverSelectionTimeoutMS, which the simulator spells as 60 retries of half a second.
SELECTION_SECONDS = 30


class MongoDB(System[Collection[Document]]):
    settings: ClassVar[Mapping[str, str]] = {
        "w": ".*",
        "rc": ".*",
        "rp": ".*",
        "cc": ".*",
        "rw": "false",
        "et": NUMBER,
    }
    verbs = ("stop", "transfer")
    env = "mongo"

    @classmethod
    def check(cls, story: Story) -> None:
        super().check(story)
        if any(event.verb in ("put", "get", "del") and event.named("n") for event in story.script):
            raise LabError("MongoDB's driver chooses its node, so a request can't name one")
        if any(event.verb == "pin" and event.at > 0 for event in story.script):
            raise LabError("a client of MongoDB can connect only to one node from 0 s on, but not later")

    @cached_property
    def direct(self) -> dict[str, pymongo.MongoClient[Document]]:
        options = "directConnection=true&serverSelectionTimeoutMS=1000&connectTimeoutMS=1000&socketTimeoutMS=5000"
        options += "&heartbeatFrequencyMS=500&readPreference=primaryPreferred"
        return {node: pymongo.MongoClient(f"mongodb://{self.ip(node)}/?{options}") for node in self.nodes}

    @cached_property
    def last_sessions(self) -> dict[int, ClientSession]:
        """The session of each client's last successful request, by the `id` of its link."""
        return {}

    @contextmanager
    def session(self, link: Collection[Document]) -> Iterator[ClientSession | None]:
        """Requests can overlap, but a session allows only one at a time. So each gets a new one that continues the last."""
        if self.setting("cc") != "true":
            yield None
            return
        with link.database.client.start_session(causal_consistency=True) as session:
            last = self.last_sessions.get(id(link))
            if last and last.cluster_time and last.operation_time:
                session.advance_cluster_time(last.cluster_time)
                session.advance_operation_time(last.operation_time)
            yield session
            self.last_sessions[id(link)] = session

    def setup(self) -> None:
        for node in self.nodes:
            self.start(node)
        until("the members", lambda: all(link.admin.command("ping") for link in self.direct.values()))
        admin = self.direct["n1"].admin
        members = [{"_id": at, "host": f"{self.ip(node)}:27017"} for at, node in enumerate(self.nodes)]
        config = {"_id": "lab", "members": members, "settings": {"electionTimeoutMillis": int(self.setting("et", "10000"))}}
        until("the set", lambda: admin.command("hello").get("setName") or admin.command("replSetInitiate", config))
        until("n1 to lead", lambda: self.leads("n1") or not admin.command("replSetStepUp"))
        everywhere = self.direct["n1"].lab.get_collection("kv", write_concern=pymongo.WriteConcern(w=len(self.nodes)))
        until("the copies", lambda: everywhere.update_one({"_id": READY}, {"$inc": {"v": 1}}, upsert=True))

    def start(self, node: str) -> None:
        place = ["--replSet", "lab", "--bind_ip", self.ip(node), "--dbpath", self.path(f"{node}/data"), "--nounixsocket"]
        small = ["--wiredTigerCacheSizeGB", 0.25, "--setParameter", "diagnosticDataCollectionEnabled=false"]
        self.spawn(node, self.program("mongod"), *place, *small)

    def transfer(self, node: str) -> str:
        """A primary that steps down sends this command to its successor. Only this way can the successor be chosen at once."""
        self.direct[node].admin.command("replSetStepUp")
        return f"{node} was elected"

    def selection(self) -> float:
        """How long the driver looks for a primary. A story with retries of its own gives it one timeout."""
        return SELECTION_SECONDS if self.story.retries is None else self.timeout

    def patience(self) -> float:
        return 2 * (self.timeout + self.selection()) if self.story.retries is None else super().patience()

    def driver(self, client: str) -> Collection[Document]:
        w, preference = self.setting("w", "majority"), self.setting("rp", "primary")
        pinned = [event.words[1] for event in self.story.script if event.verb == "pin" and event.words[0] == client][-1:]
        link: pymongo.MongoClient[Document] = pymongo.MongoClient(
            [self.ip(node) for node in pinned or self.nodes],
            replicaSet="lab",
            directConnection=bool(pinned),
            w=int(w) if w.isdigit() else w,
            retryWrites=self.setting("rw") != "false" and self.story.retries != 0,
            readConcernLevel=self.setting("rc", "local"),
            readPreference=preference.replace("preferred", "Preferred"),
            socketTimeoutMS=self.timeout * 1000,
            connectTimeoutMS=self.timeout * 1000,
            serverSelectionTimeoutMS=self.selection() * 1000,
        )
        # The first write of a connection is slow, and a story may allow it only milliseconds.
        if pinned in ([], ["n1"]):
            until("the driver", lambda: link.lab.kv.update_one({"_id": READY}, {"$inc": {"v": 1}}))
        return link.lab.kv

    def put(self, link: Collection[Document], key: str, value: str | None) -> None:
        try:
            with self.session(link) as session:
                if value is None:
                    link.delete_one({"_id": key}, session=session)
                else:
                    link.update_one({"_id": key}, {"$set": {"v": value}}, upsert=True, session=session)
        except pymongo.errors.ServerSelectionTimeoutError as error:
            raise Refused(error) from error

    def get(self, link: Collection[Document], key: str) -> str | None:
        with self.session(link) as session:
            if not link.database.client.options.direct_connection:
                return (link.find_one({"_id": key}, session=session) or {}).get("v")
            # On a direct connection, the driver lets a secondary answer. Only a plain command keeps the story's read preference.
            options = {"readConcern": link.read_concern.document, "$readPreference": link.read_preference.document}
            answer = link.database.command({"find": link.name, "filter": {"_id": key}, **options}, session=session)
            return next((row.get("v") for row in answer["cursor"]["firstBatch"]), None)

    def leads(self, node: str) -> bool:
        return bool(self.direct[node].admin.command("hello")["isWritablePrimary"])

    def dump(self, node: str) -> dict[str, str]:
        return {row["_id"]: row["v"] for row in self.direct[node].lab.kv.find() if row["_id"] != READY}

    def version(self) -> str:
        return f"MongoDB {self.direct['n1'].server_info()['version']}"
