/** Words for a store that heals: the shards that lack a copy, and the new copies that it makes or would make. */
import { majorityOf, replicaId, slotOf } from "../../base/ids.ts";
import { type Micros, toSeconds } from "../../base/units.ts";
import { withCapital } from "../../base/wording.ts";
import type { RunConfig } from "../../model/protocol/config.ts";
import type { ShardFrame, StoreFrame } from "../../model/protocol/frame.ts";
import type { MissingCopy, Rebuild } from "../../model/protocol/healing.ts";
import { healedTable } from "../../model/protocol/placement.ts";
import { healingTime, type MachineId, machineName, shardName } from "../../model/protocol/shards.ts";
import { list, shortTime } from "../store/format.ts";
import { type NewCopy, newCopiesIn, standingIn } from "./storePlan.ts";
import { numbered } from "./wording.ts";

/** Whole seconds until the first of these copies is given up; undefined if all have been, or if that leads nowhere. */
export function secondsLeft(missing: readonly MissingCopy[], now: Micros): number | undefined {
  const due = missing.filter(({ givenUpAt, obstacle }) => givenUpAt > now && obstacle === undefined);
  if (due.length === 0) return undefined;
  return Math.ceil(Math.min(...due.map(({ givenUpAt }) => toSeconds(givenUpAt))) - toSeconds(now));
}

/** Share of its data that a new copy has, from 0 to 1, as the leader knows it. */
export function grownShare({ copies, leader }: ShardFrame, { copy }: Rebuild): number {
  if ((copies[slotOf(copy)]?.status.lastApplied ?? 0) > 0) return 1;
  const progress = leader && copies[slotOf(leader)]?.status.progress.find(({ replicaId: id }) => id === copy);
  return progress === undefined || progress.snapshotTotal === 0 ? 0 : progress.snapshotSent / progress.snapshotTotal;
}

/** A few words on the time for which a shard is going to lack a copy. */
export function outlookOf({ missing, rebuilds }: StoreFrame, shard: number, now: Micros): string {
  if (rebuilds.some((one) => one.shard === shard && one.phase !== "calledOff")) return "copy grows";
  const own = missing.filter((one) => one.shard === shard);
  const left = secondsLeft(own, now);
  if (left !== undefined) return `new in ${left} s`;
  const [first] = own;
  if (first === undefined) return "";
  return first.obstacle === undefined ? "in line" : first.obstacle === "room" ? "no room" : "stays so";
}

function nextCopies({ missing, rebuilds }: StoreFrame, healAfter: Micros): string {
  const growing = [...new Set(rebuilds.filter(({ phase }) => phase !== "calledOff").map(({ to }) => to))];
  const where = list(growing.sort((a, b) => a - b).map(machineName));
  if (growing.length > 0) return growing.length > 3 ? "New copies grow." : `New copies grow on ${where}.`;
  const isBlocked = missing.length > 0 && missing.every(({ obstacle }) => obstacle !== undefined);
  if (!isBlocked) return `A silent copy is replaced after ${shortTime(healAfter)}.`;
  return missing.some(({ obstacle }) => obstacle === "room")
    ? "No machine can take a new copy."
    : "No new copy can be made.";
}

/** The reason of a story in which the machines `away` are absent and all shards save; undefined if the store never heals. */
export function healingReason(store: StoreFrame, config: RunConfig, away: readonly MachineId[]): string | undefined {
  const healAfter = healingTime({ ...config, shards: store.config });
  if (healAfter === undefined) return undefined;
  const all = store.shards.map(({ strength }, shard) => ({ ...strength, name: shardName(shard) }));
  const short = all.filter(({ together, voters }) => together < Math.max(voters, config.cluster.replicaCount));
  if (short.length === 0) {
    const { length } = store.rebuilt.filter(({ from }) => away.includes(from));
    const made = withCapital(numbered(length, "copy was", "copies were"));
    return `Every shard has all its copies.${length === 0 ? "" : ` ${made} made anew.`}`;
  }
  const brink = short.filter(({ together, needed }) => together <= needed).map(({ name }) => name);
  const isAny = brink.length === all.length && all.length > 2;
  const danger =
    brink.length === 0
      ? `${withCapital(numbered(short.length, "shard lacks", "shards lack"))} a copy.`
      : `One more death can stop ${isAny ? "any shard" : list(brink, "or")}.`;
  const hasSilent = short.some(({ together, voters }) => together < voters);
  return hasSilent || store.rebuilds.length > 0 ? `${danger} ${nextCopies(store, healAfter)}` : danger;
}

/** The answer of a store that heals to the death of some machines. */
export interface Mending {
  readonly healAfter: Micros;
  readonly newCopies: readonly NewCopy[];
  /** For each shard, words on its lost copies; undefined if it would lose none. */
  readonly outlooks: readonly (string | undefined)[];
  /** True if every copy on these machines would be replaced. */
  readonly isComplete: boolean;
}

/** The new copies that a store would make if the machines `dying` died; undefined if it never heals. */
export function mendingAfter(store: StoreFrame, config: RunConfig, dying: readonly MachineId[]): Mending | undefined {
  const healAfter = healingTime({ ...config, shards: store.config });
  if (healAfter === undefined) return undefined;
  const now = standingIn(store);
  const missing = now.table.flatMap((places, shard) => {
    const lost = places.flatMap((machine, slot) => {
      const isMissing = store.missing.some((one) => one.shard === shard && slotOf(one.copy) === slot);
      return machine && (isMissing || dying.includes(machine)) ? [{ shard, copy: replicaId(slot + 1), machine }] : [];
    });
    const { voters = 0 } = store.shards[shard]?.strength ?? {};
    const isLearning = (one: Rebuild) => one.shard === shard && one.phase === "learns" && !dying.includes(one.to);
    const hasMajority = voters - lost.length - store.rebuilds.filter(isLearning).length >= majorityOf(voters);
    return lost.map((one) => ({ ...one, obstacle: hasMajority ? undefined : ("majority" as const) }));
  });
  const reaches = (from: MachineId, to: MachineId) => !dying.includes(to) && now.reaches(from, to);
  const placing = { ...store.config, seed: config.seed, copies: config.cluster.replicaCount };
  const newCopies = newCopiesIn(now.table, healedTable(placing, { ...now, missing, reaches }));
  const hit = missing.filter(({ machine }) => dying.includes(machine));
  const homeOf = ({ shard, machine }: (typeof hit)[number]) =>
    newCopies.find((one) => one.shard === shard && one.from === machine)?.to;
  const outlooks = store.shards.map((_, shard) => {
    const own = hit.filter((one) => one.shard === shard);
    const homes = own.flatMap((one) => homeOf(one) ?? []);
    if (own.length === 0) return undefined;
    if (homes.length === own.length) return `new copy on ${list(homes.map(machineName))}`;
    return own.some(({ obstacle }) => obstacle === "majority") ? "cannot mend" : "no room for a copy";
  });
  return { healAfter, newCopies, outlooks, isComplete: hit.every((one) => homeOf(one) !== undefined) };
}
