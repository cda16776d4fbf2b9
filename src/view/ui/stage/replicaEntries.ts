/**
 * Menu entries for a replica: killing or starting it, cutting it off, moving it away, faults of its machine, or making it the leader.
 */

import { nameOf, type ReplicaId } from "../../../base/ids.ts";
import { type Micros, millis, seconds, ZERO } from "../../../base/units.ts";
import { killOf } from "../../../model/protocol/commands.ts";
import type { Frame } from "../../../model/protocol/frame.ts";
import { hasWindows, openServerWindow, searchNow } from "../../page/customer.ts";
import { memberEntries } from "../../page/memberEntries.ts";
import { leadFrom } from "../../page/runChanges.ts";
import { type KindWords, kindWordsOf } from "../../store/kindWords.ts";
import { hasVote } from "../../store/roster.ts";
import type { ReplicaSummary, ViewState } from "../../store/viewStore.ts";
import { whyDoomed } from "./doomed.ts";
import {
  bothDirections,
  cutDirections,
  healingEntries,
  type MenuEntry,
  type MenuGroup,
  ordering,
} from "./menuEntry.ts";
import { distanceEntries } from "./pulling.ts";
import { writeHere } from "./writeHere.ts";

const SLOW_FACTORS = [2, 5, 20];

/** All menu entries for one replica. */
export function replicaEntries(replicaId: ReplicaId, state: ViewState, frame: Frame | undefined): readonly MenuGroup[] {
  const replica = state.replicas.find((summary) => summary.replicaId === replicaId);
  const others = state.replicas.filter((summary) => summary.replicaId !== replicaId);
  const breaking: MenuEntry[] = [lifeEntry(replicaId, replica)];
  if (others.length > 0) {
    breaking.push(ordering("isolate", "Isolate", { kind: "isolate", replicaId }), {
      id: "cutLink",
      name: "Cut link to…",
      choices: others.map((other) => cutChoice(replicaId, other.replicaId, state)),
    });
  }
  breaking.push(...distanceEntries(replicaId, state, frame));
  const looking: MenuEntry = {
    id: "search",
    name: "Search here",
    perform: async (services) => {
      const { store } = services;
      if (hasWindows(store.getState())) openServerWindow(services, replicaId);
      else store.getState().select({ kind: "replica", replicaId });
      await searchNow(services);
    },
  };
  const writing: MenuEntry = {
    id: "write",
    name: "Write here",
    perform: (services) => writeHere(services, replicaId),
  };
  const using =
    replica?.alive === true && hasVote(replica) && state.clients.length > 0 ? [writing, looking] : [looking];
  const faults =
    replica === undefined ? [] : [machineEntries(replica, kindWordsOf(state)), leadingEntries(replica, state)];
  const rare = faults.map((group) => group.map((entry) => ({ ...entry, isRare: true })));
  const changing = replica === undefined ? [] : memberEntries(replica, state);
  // A server that is down is most often replaced.
  const first = replica?.alive === false ? [changing, breaking] : [breaking, changing];
  return [...first, ...rare, [...using, ...whyDoomed(replicaId, state, frame)], ...healingEntries(state)].filter(
    (group) => group.length > 0,
  );
}

function lifeEntry(replicaId: ReplicaId, replica: ReplicaSummary | undefined): MenuEntry {
  if (replica?.alive === false) return ordering("restart", "Restart", { kind: "restart", replicaId });
  const killing = ordering("kill", "Kill", killOf(replicaId));
  return replica?.role === "leader" ? { ...killing, key: "K" } : killing;
}

/** Entries that cause or end faults of a replica's machine. */
function machineEntries({ replicaId, alive, conditions }: ReplicaSummary, { refusing }: KindWords): MenuGroup {
  const pausing = conditions.paused
    ? ordering("resume", "Resume", { kind: "resume", replicaId })
    : { id: "pause", name: "Pause, as garbage collection does…", choices: pauseEntries(replicaId) };
  return [
    ...(alive ? [pausing, ordering("power", "Cut its power", { kind: "crash", replicaId })] : []),
    { id: "slow", name: "Slow down…", choices: slowEntries(replicaId) },
    conditions.refusesWrites
      ? ordering("acceptWrites", "Accept writes", { kind: "acceptWrites", replicaId })
      : ordering("refuseWrites", refusing.order, { kind: "refuseWrites", replicaId }),
    { id: "disk", name: "Disk…", choices: diskEntries(replicaId) },
    { id: "clock", name: "Clock…", choices: clockEntries(replicaId) },
    {
      id: "machine",
      name: "All of it in numbers…",
      perform: ({ store }) => store.getState().openDialog({ kind: "machine", replicaId }),
    },
  ];
}

/** Entries that pause a machine for different durations. */
export function pauseEntries(replicaId: ReplicaId): readonly MenuEntry[] {
  const lasting = (id: string, name: string, lasts: Micros) => ordering(id, name, { kind: "pause", replicaId, lasts });
  return [
    ordering("pauseOpen", "Until it is resumed", { kind: "pause", replicaId }),
    lasting("pauseShort", "For 200 ms", millis(200)),
    lasting("pause1", "For 1 s", seconds(1)),
    lasting("pause5", "For 5 s", seconds(5)),
  ];
}

/** Entries that change the speed of a machine. */
export function slowEntries(replicaId: ReplicaId): readonly MenuEntry[] {
  return [1, ...SLOW_FACTORS].map((factor) =>
    ordering(`slow${factor}`, factor === 1 ? "Full speed" : `${factor} times as slow`, {
      kind: "slow",
      replicaId,
      factor,
    }),
  );
}

/** Entries for faults of a machine's disk, and one that ends them. */
export function diskEntries(replicaId: ReplicaId): readonly MenuEntry[] {
  const disk = (id: string, name: string, syncTime: Micros, lies: boolean) =>
    ordering(id, name, { kind: "disk", replicaId, syncTime, lies });
  return [
    disk("diskFast", "Healthy", ZERO, false),
    disk("diskSlow", "Slow: 20 ms to sync", millis(20), false),
    disk("diskLies", "Lying: says “synced” a second early", seconds(1), true),
    ordering("corrupt", "Damage a record", { kind: "corrupt", replicaId }),
    ordering("wipe", "Restart with an empty disk", { kind: "wipe", replicaId }),
  ];
}

/** Entries for errors of a machine's clock, and one that corrects it. */
export function clockEntries(replicaId: ReplicaId): readonly MenuEntry[] {
  const clock = (id: string, name: string, offset: Micros, drift: number) =>
    ordering(id, name, { kind: "clock", replicaId, offset, drift });
  return [
    clock("clockRight", "Right", ZERO, 0),
    clock("clockAhead", "1 s ahead", seconds(1), 0),
    clock("clockBehind", "1 s behind", seconds(-1), 0),
    clock("clockFast", "20 % fast", ZERO, 0.2),
    clock("clockSlow", "20 % slow", ZERO, -0.2),
  ];
}

/**
 * Entries that make a replica the leader: by a transfer from the present leader, without an election (which can result
 * in two leaders), or from the beginning of the run.
 */
function leadingEntries(replica: ReplicaSummary, { config, replicas, group }: ViewState): MenuGroup {
  const { replicaId, alive, role } = replica;
  if (!alive || !hasVote(replica) || role === "leader" || role === "peer") return [];
  const who = nameOf(replicaId);
  const promoting = ordering("promote", "Promote without an election", { kind: "promote", replicaId });
  const handing = ordering("transfer", `Hand leadership over to ${who}`, { kind: "transfer", replicaId });
  const now = replicas.some((other) => other.alive && other.role === "leader") ? [handing, promoting] : [promoting];
  const region = config?.cluster.regions.find(({ replicas }) => replicas.includes(replicaId));
  if (config === undefined || region === undefined || config.cluster.initialLeader === replicaId) return now;
  // Only a replica of the beginning can have led from there.
  if (group !== undefined && replicaId > group.atFirst.cluster.replicaCount) return now;
  const { name } = region;
  const isThere = region.replicas.some((id) => id === config.cluster.initialLeader);
  const leading: MenuEntry = {
    id: "leadFrom",
    name: `The same run, led ${isThere ? `by ${who}` : `from ${name}`}`,
    perform: (services) => leadFrom(services, replicaId, name),
  };
  return [...now, leading];
}

/** An entry that cuts or restores the link to one other replica. */
function cutChoice(from: ReplicaId, to: ReplicaId, state: ViewState): MenuEntry {
  return cutDirections(from, to, state).length > 0
    ? ordering(`restore-${to}`, `Restore ${nameOf(to)}`, ...bothDirections("restore", from, to))
    : ordering(`cut-${to}`, nameOf(to), ...bothDirections("cut", from, to));
}
