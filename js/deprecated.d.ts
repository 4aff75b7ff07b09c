/** @deprecated Use `PlaceOptions`, `OwnershipOptions` or `MovementOptions`, which have these members. */
export type ClusterOptions = Pick<PlaceOptions, "scheme" | "hash" | "vnodes">;

/** @deprecated Use `PlaceOptions`, which has these members. */
export type RingCopies = Pick<PlaceOptions, "placement" | "rf">;

/** @deprecated Use `Levels`. */
export type Promised = Levels;

/** @deprecated Use `Quorum`. */
export type QuorumFound = Quorum;
