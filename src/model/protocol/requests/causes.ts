/** Why a client could not write, and why acknowledged writes were lost. The kinds are public: the drill's JSON has them. */
import type { Micros } from "../../../base/units.ts";

export interface TimeSpan {
  readonly from: Micros;
  readonly to: Micros;
}

/** The obstacles that no timeout ends. They last until something is repaired. */
const LASTING_OBSTACLES = [
  "controllerDown",
  "noControllerMajority",
  "noMetadataMajority",
  "noReplica",
  "noMajority",
  "notInSync",
  "lagLimit",
  "minInSync",
  "minFollowers",
  "writeQuorum",
  "readQuorum",
  "stickyClient",
] as const;

/** What a client was waiting for. `docs/reference/report.md` explains each kind. */
export type PhaseKind =
  | (typeof LASTING_OBSTACLES)[number]
  | "controllerTimeout"
  | "controllerElection"
  | "metadataTimeout"
  | "metadataElection"
  | "exclusion"
  | "leaderTimeout"
  | "followerTimeout"
  /** The leader will stop waiting for a silent follower before the controller can remove it. */
  | "followerDrop"
  | "followerLag"
  | "replicaRestart"
  | "catchUp"
  | "disconnect"
  | "appointment"
  | "inSyncChange"
  | "election"
  | "promotion"
  | "predecessorWait"
  | "handover"
  | "reconnect"
  | "findingLeader"
  | "silentCoordinator"
  | "nextWrite"
  | "writeInFlight"
  | "unknown";

export function isLasting(kind: PhaseKind): boolean {
  return LASTING_OBSTACLES.some((lastingKind) => lastingKind === kind);
}

export interface OutagePhase extends TimeSpan {
  readonly kind: PhaseKind;
  /** Lasting obstacles that held for about as long, so that removing `kind` alone would have gained little. */
  readonly alongside: readonly PhaseKind[];
}

export type LossKind =
  | "isolatedLeader"
  | "replacedLeader"
  | "forcedHandover"
  | "successorWasDown"
  | "notYetCopied"
  | "emptyRestart"
  | "diskLost"
  | "overwritten"
  | "unknown";

/** Lost writes that have the same cause. The span covers their acknowledgements. */
export interface LossGroup extends TimeSpan {
  readonly kind: LossKind;
  readonly writes: number;
}
