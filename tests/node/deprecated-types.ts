// A program written for version 0.1. It only has to compile.
import { levels, movement, ownership, place, quorum } from "quorate";
import type { ClusterOptions, Overlap, Promised, QuorumFound, RingCopies } from "quorate";

const nodes = [{ id: "A" }, { id: "B" }];
const cluster: ClusterOptions = { scheme: "ring", hash: "md5", vnodes: 8 };
const copies: RingCopies[] = [{}, { placement: "walk", rf: 2 }, { placement: "nts2", rf: { east: 3 } }];
place({ ...cluster, ...copies[1], nodes, keys: ["user:42"] });
ownership({ ...cluster, nodes });
movement({ ...cluster, before: nodes, after: nodes });

// @ts-expect-error: `hash` is required.
const incomplete: ClusterOptions = { scheme: "ring" };

interface OldPromised extends Overlap {
  toleratesRead: number | null;
  toleratesWrite: number | null;
  inOneDc?: Overlap;
  sentence: string;
}
interface OldQuorumFound extends Overlap {
  toleratesRead: number;
  toleratesWrite: number;
  availableRead?: number;
  availableWrite?: number;
  sentence: string;
}
const promised: Promised = levels({ rf: 3, read: "one", write: "all" });
const found: QuorumFound = quorum({ n: 3, w: 2, r: 2 });
const asBefore: [OldPromised, OldQuorumFound] = [promised, found];
const andBack: [Promised, QuorumFound] = asBefore;
