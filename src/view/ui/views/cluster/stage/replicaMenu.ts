/** A replica's menu: kill, isolate, slow down, lag, inspect and search, with every other action under More. */

import { CONTROLLER, type ReplicaId } from "../../../../../base/ids.ts";
import { type Micros, millis, seconds, ZERO } from "../../../../../base/units.ts";
import { createKillCommand } from "../../../../../model/protocol/commands.ts";
import type { ReplicaCommand } from "../../../../../model/protocol/faults/faultTable.ts";
import { chooseSlowFactor, DEFAULT_APPLY_DELAY } from "../../../../../model/protocol/faults/slowdown.ts";
import type { Frame } from "../../../../../model/protocol/frame.ts";
import { openInspector } from "../../../../controllers/inspection/inspector.ts";
import { buildReplicaMembershipItems } from "../../../../controllers/membership/membershipMenu.ts";
import { replayWithLeader } from "../../../../controllers/runLifecycle.ts";
import { searchOnReplica } from "../../../../controllers/search/search.ts";
import { type ClusterKindText, selectClusterKindText } from "../../../../store/clusterKindText.ts";
import { selectSupports } from "../../../../store/featureSupport.ts";
import { holdsItems, isVotingMember } from "../../../../store/membership/membershipView.ts";
import type { ReplicaSummary } from "../../../../store/runState.ts";
import type { ViewState } from "../../../../store/viewStore.ts";
import { explainRollbackEntries } from "./explainRollback.ts";
import { latencyMenuEntries } from "./latencyControls.ts";
import {
  blockedSenders,
  commandMenuEntry,
  createCommandAction,
  healMenuEntries,
  linkEntry,
  type MenuEntry,
  type MenuGroup,
  panelEntries,
  submenuEntries,
} from "./menuEntry.ts";
import { dropSentMessagesEntries } from "./messageMenu.ts";
import { timeOutEntry } from "./timeOutEntry.ts";
import { writeToReplica } from "./writeToReplica.ts";

const SLOW_FACTORS = [2, 5, 20];

export function buildReplicaMenu(
  replicaId: ReplicaId,
  state: ViewState,
  frame: Frame | undefined,
): readonly MenuGroup[] {
  const replica = state.replicas.find((summary) => summary.replicaId === replicaId);
  if (replica === undefined) return [];
  const peers = state.replicas.map((summary) => summary.replicaId).filter((id) => id !== replicaId);
  const otherMembers = [...peers, ...(frame?.controller ? [CONTROLLER] : [])];
  const healEntries = healMenuEntries(state).flat();
  const isIsolated =
    healEntries.length > 0 && peers.every((peer) => blockedSenders(replicaId, peer, state).length === 2);
  const isolateEntries =
    otherMembers.length === 0 ? [] : [commandMenuEntry("isolate", "Isolate", { kind: "isolate", replicaId })];
  const links = otherMembers.map((peer) => linkEntry(replicaId, peer, state));
  const searchEntry: MenuEntry = {
    id: "search",
    name: "Search here",
    perform: (services) => {
      // The search marks its own replica, which changes with the panel's tabs.
      services.store.getState().select(undefined);
      return searchOnReplica(services, replicaId);
    },
  };
  const writeEntry: MenuEntry = {
    id: "write",
    name: "Write here",
    perform: (services) => writeToReplica(services, replicaId),
  };
  const canWrite = replica.alive && isVotingMember(replica) && state.clients.length > 0;
  const inspectEntry: MenuEntry = {
    id: "inspect",
    name: "Inspect",
    perform: (services) => openInspector(services, { kind: "replica", replicaId }),
  };
  const submenus = [
    ...submenuEntries("network", "Network", [...links, ...latencyMenuEntries(replicaId, state, frame)]),
    ...submenuEntries("process", "Process", processEntries(replica, selectClusterKindText(state))),
    ...submenuEntries("disk", "Disk", diskEntries(replicaId)),
    ...submenuEntries("clock", "Clock", clockEntries(replicaId)),
    ...submenuEntries("leadership", "Leadership", leadershipEntries(replica, state)),
    ...submenuEntries("membership", "Membership", buildReplicaMembershipItems(replica, state)),
    // Isolating stays possible, because the replica may still reach its clients or the controller.
    ...(isIsolated ? isolateEntries : healEntries),
    ...(canWrite ? [writeEntry] : []),
    faultFormEntry(replicaId),
    ...explainRollbackEntries(replicaId, state, frame),
  ];
  return [
    [
      killOrRestartEntry(replicaId, replica),
      ...(replica.alive ? [] : dropSentMessagesEntries(replicaId, frame)),
      ...(isIsolated ? healEntries : isolateEntries),
      ...slowDownEntries(replica, state),
      ...(holdsItems(replica) ? lagEntries(replica) : []),
      ...(selectSupports(state, "timeOut") ? [timeOutEntry(replica, state)] : []),
      ...panelEntries(inspectEntry, ...(holdsItems(replica) ? [searchEntry] : [])),
    ],
    submenuEntries("more", "More", submenus),
  ];
}

export function faultFormEntry(replicaId: ReplicaId): MenuEntry {
  return {
    id: "machine",
    name: "Set faults…",
    perform: ({ store }) => store.getState().openDialog({ kind: "machine", replicaId }),
  };
}

export function killOrRestartEntry(replicaId: ReplicaId, replica: ReplicaSummary): MenuEntry {
  if (!replica.alive) return commandMenuEntry("restart", "Restart", { kind: "restart", replicaId });
  const killEntry = commandMenuEntry("kill", "Kill", createKillCommand(replicaId));
  return replica.role === "leader" ? { ...killEntry, key: "K" } : killEntry;
}

/** Slows a replica enough to show at this run's rates, or restores its speed. */
function slowDownEntries(
  { replicaId, alive, role, conditions }: ReplicaSummary,
  { config, sharded }: ViewState,
): MenuGroup {
  if (conditions.slowFactor > 1)
    return [commandMenuEntry("restoreSpeed", "Restore normal speed", { kind: "slow", replicaId, factor: 1 })];
  // With shards, the whole machine would be overloaded, including the leaders of other shards.
  if (!alive || config === undefined || sharded !== undefined) return [];
  const factor = chooseSlowFactor(config, role === "leader");
  // A backlog takes seconds to build, which is minutes in slow motion.
  const perform = createCommandAction([{ kind: "slow", replicaId, factor }], { playsRealTime: true });
  return [{ id: "slowDown", name: "Slow down", perform }];
}

function lagEntries({ replicaId, alive, role, conditions }: ReplicaSummary): MenuGroup {
  if (conditions.applyDelay !== undefined)
    return [commandMenuEntry("stopLag", "Stop lagging", { kind: "lag", replicaId, delay: ZERO })];
  if (!alive || role === "leader") return [];
  return [commandMenuEntry("lag", "Lag behind", { kind: "lag", replicaId, delay: DEFAULT_APPLY_DELAY })];
}

/** The commands whose entries are outside the Process submenu. */
type NonProcessCommand =
  | ("restart" | "isolate" | "lag" | "distance" | "disk" | "corrupt" | "wipe" | "clock")
  | ("promote" | "transfer" | "timeOut" | "removeReplica" | "replaceReplica" | "forceNewCluster");

function processEntries({ replicaId, alive, conditions }: ReplicaSummary, { refusal }: ClusterKindText): MenuGroup {
  const { paused, refusesWrites } = conditions;
  const entries: Record<Exclude<ReplicaCommand["kind"], NonProcessCommand>, MenuEntry | false> = {
    pause: alive && !paused && { id: "pause", name: "Pause", choices: pauseEntries(replicaId) },
    resume: alive && paused && commandMenuEntry("resume", "Resume", { kind: "resume", replicaId }),
    slow: { id: "slow", name: "Speed", choices: slowEntries(replicaId) },
    crash: alive && commandMenuEntry("power", "Power off", { kind: "crash", replicaId }),
    refuseWrites:
      !refusesWrites && commandMenuEntry("refuseWrites", refusal.order, { kind: "refuseWrites", replicaId }),
    acceptWrites:
      refusesWrites && commandMenuEntry("acceptWrites", "Accept writes", { kind: "acceptWrites", replicaId }),
  };
  return Object.values(entries).filter((entry) => entry !== false);
}

export function pauseEntries(replicaId: ReplicaId): readonly MenuEntry[] {
  const timedEntry = (id: string, name: string, lasts: Micros) =>
    commandMenuEntry(id, name, { kind: "pause", replicaId, lasts });
  return [
    commandMenuEntry("pauseOpen", "Until resumed", { kind: "pause", replicaId }),
    timedEntry("pauseShort", "For 200 ms", millis(200)),
    timedEntry("pause1", "For 1 s", seconds(1)),
    timedEntry("pause5", "For 5 s", seconds(5)),
  ];
}

/** Entries that change the speed of a machine. */
export function slowEntries(replicaId: ReplicaId): readonly MenuEntry[] {
  return [1, ...SLOW_FACTORS].map((factor) =>
    commandMenuEntry(`slow${factor}`, factor === 1 ? "Full speed" : `${factor}× slower`, {
      kind: "slow",
      replicaId,
      factor,
    }),
  );
}

/** Entries for faults of a machine's disk, and one that ends them. */
export function diskEntries(replicaId: ReplicaId): readonly MenuEntry[] {
  const disk = (id: string, name: string, syncTime: Micros, lies: boolean) =>
    commandMenuEntry(id, name, { kind: "disk", replicaId, syncTime, lies });
  return [
    disk("diskFast", "Healthy", ZERO, false),
    disk("diskSlow", "Slow sync (20 ms)", millis(20), false),
    disk("diskLies", "Unsafe sync (confirms 1 s early)", seconds(1), true),
    commandMenuEntry("corrupt", "Corrupt a record", { kind: "corrupt", replicaId }),
    commandMenuEntry("wipe", "Wipe and restart", { kind: "wipe", replicaId }),
  ];
}

/** Entries for errors of a machine's clock, and one that corrects it. */
export function clockEntries(replicaId: ReplicaId): readonly MenuEntry[] {
  const clock = (id: string, name: string, offset: Micros, drift: number) =>
    commandMenuEntry(id, name, { kind: "clock", replicaId, offset, drift });
  return [
    clock("clockRight", "Correct", ZERO, 0),
    clock("clockAhead", "Ahead by 1 s", seconds(1), 0),
    clock("clockBehind", "Behind by 1 s", seconds(-1), 0),
    clock("clockFast", "20% fast", ZERO, 0.2),
    clock("clockSlow", "20% slow", ZERO, -0.2),
  ];
}

/**
 * Entries that make a replica the leader: by a transfer from the current leader, without an election (which can result
 * in two leaders), or from the beginning of the run.
 */
function leadershipEntries(replica: ReplicaSummary, state: ViewState): MenuGroup {
  const { config, replicas, membership } = state;
  const { replicaId, alive, role } = replica;
  if (!alive || !isVotingMember(replica) || role === "leader" || !selectSupports(state, "leaderChange")) return [];
  const promoteEntry = commandMenuEntry("promote", "Force promotion", { kind: "promote", replicaId });
  const transferEntry = commandMenuEntry("transfer", "Transfer here", { kind: "transfer", replicaId });
  const transferEntries = replicas.some((otherReplica) => otherReplica.alive && otherReplica.role === "leader")
    ? [transferEntry, promoteEntry]
    : [promoteEntry];
  const region = config?.cluster.regions.find(({ replicas }) => replicas.includes(replicaId));
  if (config === undefined || region === undefined || config.cluster.initialLeader === replicaId)
    return transferEntries;
  // A replica that joined later cannot be the initial leader.
  if (membership !== undefined && replicaId > membership.initialConfig.cluster.replicaCount) return transferEntries;
  const { name } = region;
  const leadFromEntry: MenuEntry = {
    id: "leadFrom",
    name: "Replay with this leader",
    perform: (services) => replayWithLeader(services, replicaId, name),
  };
  return [...transferEntries, leadFromEntry];
}
