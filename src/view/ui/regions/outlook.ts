/** The costs of a placement of replicas, and the failures that it tolerates. */
import { type ReplicaId, replicaId } from "../../../base/ids.ts";
import { type Micros, ZERO } from "../../../base/units.ts";
import type { Region, RunConfig } from "../../../model/protocol/config.ts";
import { electionTimeoutOf, requiredCopies } from "../../../model/protocol/inForce.ts";
import { copyWaits, writesGoOn } from "../../../model/protocol/roundTrips.ts";
import { duration, list } from "../../store/format.ts";

/** The time that a write waits for a number of copies. `isNow` is true for the number that the run requires. */
interface CopyCost {
  readonly copies: number;
  readonly waits: Micros;
  readonly isNow: boolean;
}

function leaderOf({ cluster }: RunConfig): ReplicaId {
  return cluster.initialLeader ?? replicaId(1);
}

/** The time that a write waits for each possible number of copies, measured at the leader. */
export function copyCosts(config: RunConfig): readonly CopyCost[] {
  const now = requiredCopies(config.cluster);
  return copyWaits(config, leaderOf(config)).map((waits, at) => ({ copies: at + 1, waits, isNow: at + 1 === now }));
}

/** The time that a write waits for the copies that the run requires. */
export function writeWaits(config: RunConfig): Micros {
  return copyCosts(config).find(({ isNow }) => isNow)?.waits ?? ZERO;
}

/** True when writes continue after `region` has failed. */
export function survivesRegion(config: RunConfig, { replicas }: Region): boolean {
  return writesGoOn(config.cluster, leaderOf(config), replicas);
}

/** Sentences about the regions that may fail, and about the election if the leader's region fails. */
export function regionFailureWords(config: RunConfig): string {
  const { regions } = config.cluster;
  const timeout = electionTimeoutOf(config.cluster);
  const spare = regions.filter((region) => survivesRegion(config, region));
  const needed = regions.filter((region) => !spare.includes(region));
  const names = (some: readonly Region[]) => some.map(({ name }) => name);
  const home = regions.find(({ replicas }) => replicas.includes(leaderOf(config)));
  const sentences: string[] = [];
  if (spare.length > 0) {
    const who = spare.length === 1 ? list(names(spare)) : `Any one of ${list(names(spare))}`;
    sentences.push(`${who} may go dark: writes go on.`);
  }
  if (needed.length > 0) sentences.push(`Without ${list(names(needed), "or")} no write is acknowledged.`);
  if (home !== undefined && spare.includes(home) && timeout !== undefined) {
    sentences.push(
      `Without ${home.name} a new leader has to be elected first, which begins ${duration(timeout.min)} to ${duration(timeout.max)} later.`,
    );
  }
  return sentences.join(" ");
}
