/**
 * The promises of a cluster without a leader. Stamps, and so clocks, decide which of two writes stays, unless a
 * coordinator asks the replicas before it writes.
 */
import { after, type Micros, micros, seconds } from "../../base/units.ts";
import type { ClusterConfig } from "../protocol/config.ts";
import { countsOwnRegion, leaderlessOf } from "../protocol/inForce.ts";
import type { VerdictName } from "../protocol/verdict.ts";

/** Reasons, in words, why past faults end some of these promises; empty if there was no such fault. */
type PeerWithdrawals = Readonly<Record<"storage" | "clocks" | "absence" | "blindness", string>>;

/** Additional time for a comparison of two replicas' items: for messages, and for writing received items to disk. */
const COMPARING_SLACK = seconds(2);

/** The first reason that is not an empty text, which stands for no reason; empty if there is none. */
export function firstOf(...reasons: readonly string[]): string {
  return reasons.find((reason) => reason !== "") ?? "";
}

/** All reasons that are not empty texts, each once, joined into one text. */
function allOf(...reasons: readonly string[]): string {
  return [...new Set(reasons)].filter((reason) => reason !== "").join(", and ");
}

/** The reason why a read may miss an acknowledged write if quorums are of `replicas` replicas; empty if it may not. */
function narrow({ writeQuorum, readQuorum }: ClusterConfig, replicas: number): string {
  if (writeQuorum + readQuorum > replicas) return "";
  if (writeQuorum < 1) return "earlier writes may have no copy among the replicas that count now";
  return `R=${readQuorum} replicas need not include one of the W=${writeQuorum} that have the write`;
}

/** The reason why a read may miss writes of other regions; empty if quorums count the replicas of all regions. */
function nearby(cluster: ClusterConfig): string {
  return countsOwnRegion(cluster) ? "only the own region counts" : "";
}

/** The reason why a read may miss a write that its own region took; empty if no region's reads may. */
function narrowWithin(cluster: ClusterConfig): string {
  const sizes = cluster.regions.map(({ replicas }) => replicas.length);
  return narrow(cluster, nearby(cluster) === "" ? cluster.replicaCount : Math.max(...sizes));
}

/**
 * Time in which every replica compares all items with every other one. Two replicas need `exchanges` comparisons. Each
 * round has a new random order, so that a partner can be the first of one round and the last of the next.
 */
export function comparesWithin(cluster: ClusterConfig, exchanges = 1): Micros {
  const { antiEntropyInterval } = leaderlessOf(cluster);
  const intervals = Math.max(1, 2 * cluster.replicaCount - 3);
  return after(micros(exchanges * intervals * antiEntropyInterval), COMPARING_SLACK);
}

/** The reason why a write may leave earlier versions in place that its coordinator had not read; empty if none may. */
function unread(cluster: ClusterConfig): string {
  if (leaderlessOf(cluster).conflictRule === "lastWrite") return "";
  return firstOf(narrow(cluster, cluster.replicaCount), nearby(cluster)) === ""
    ? ""
    : "a write replaces only what its coordinator has read";
}

/** The reason why a delete may be forgotten before every replica has it, even if all are up; empty if it may not. */
function shortMemory(cluster: ClusterConfig): string {
  const { antiEntropy, tombstoneGrace } = leaderlessOf(cluster);
  if (!antiEntropy) return "replicas do not compare what they hold";
  return tombstoneGrace > comparesWithin(cluster) ? "" : "a delete is forgotten before all replicas have compared";
}

/** The reason why a later write may get an earlier stamp; empty if it may not. */
function wrongStamps(cluster: ClusterConfig, clocks: string): string {
  const { askBeforeWriting } = leaderlessOf(cluster);
  if (!askBeforeWriting) return clocks;
  return clocks === "" ? "" : firstOf(narrow(cluster, cluster.replicaCount), nearby(cluster));
}

/** The reason why a cluster without a leader does not promise `name`; empty if it does. */
export function whyNotPromisedByPeers(name: VerdictName, cluster: ClusterConfig, withdrawn: PeerWithdrawals): string {
  const { storage, clocks, absence, blindness } = withdrawn;
  const { readRepair } = leaderlessOf(cluster);
  const forgetful = cluster.rules.persistLog ? "" : "the rule persistLog is off";
  const kept = firstOf(storage, forgetful, wrongStamps(cluster, clocks));
  // Settings are named first, since they remain when a fault is over.
  const fresh = allOf(firstOf(narrow(cluster, cluster.replicaCount), nearby(cluster)), kept);
  const repaired = readRepair === "blocking" ? "" : "a read does not wait until W replicas have what it shows";
  switch (name) {
    case "AcknowledgedWritesKept":
      return kept;
    case "FreshReads":
    case "ReadYourWrites":
      return fresh;
    case "MonotonicReads":
    case "Linearizability":
      return fresh || repaired;
    case "FreshReadsInRegion":
    case "ReadYourWritesInRegion":
      return allOf(firstOf(narrowWithin(cluster), unread(cluster)), kept);
    case "MonotonicReadsInRegion":
      return allOf(firstOf(narrowWithin(cluster), unread(cluster)), kept) || repaired;
    case "DeletedStaysDeleted":
      // Each replica forgets deletes by its own clock, whichever clock made the stamp.
      return firstOf(kept, clocks, unread(cluster), shortMemory(cluster), absence, blindness);
    case "Convergence":
      return leaderlessOf(cluster).antiEntropy ? "" : "replicas do not compare what they hold";
    default:
      return "there is no leader";
  }
}
