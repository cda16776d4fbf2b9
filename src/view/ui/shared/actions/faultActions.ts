/** The actions that cause and end faults. */

import { createKillCommand } from "../../../../model/protocol/commands.ts";
import { dispatchCommand } from "../../../controllers/dispatchCommand.ts";
import { pickReplicaToKill } from "../../../store/clusterSelectors.ts";
import { listPowerCommands, type PowerState } from "../../../store/faults/powerCommands.ts";
import { pickMachineToKill } from "../../../store/shards/shardedSelectors.ts";
import { isShardOverview } from "../../../store/shards/shardSelection.ts";
import { hasConfig, hasRun, isAnyMachineUp, opensDialog } from "./actionParts.ts";
import type { ActionRecord, ActionRecords } from "./actionTypes.ts";

function createPowerAction(power: PowerState, description: string): ActionRecord {
  return {
    name: `Power ${power} the cluster`,
    group: "Faults",
    help: { description, synonyms: ["power outage", "blackout", "everything"] },
    isAllowed: (state) => hasRun(state) && listPowerCommands(state, power).length > 0,
    notAllowedReason: `Everything is already ${power}.`,
    isIntention: true,
    perform: async (services) =>
      (await import("../../../controllers/faults/clusterPower.ts")).setClusterPower(services, power),
  };
}

export const FAULT_ACTIONS = {
  killLeader: {
    name: "Kill the leader",
    kindNames: { leaderless: "Kill the last write’s coordinator" },
    shardOverviewName: "Kill a machine",
    key: "k",
    group: "Faults",
    help: {
      description: "Crash it and watch the cluster react",
      synonyms: ["crash", "node", "server", "replica", "failover", "primary"],
    },
    isAllowed: (state) =>
      hasRun(state) && (isShardOverview(state) ? isAnyMachineUp(state) : pickReplicaToKill(state) !== undefined),
    notAllowedReason: "There is nothing to kill right now.",
    whenPresenting: "keepsKey",
    keepsKeyWhenEmbedded: true,
    isIntention: true,
    perform: async (services) => {
      const state = services.store.getState();
      const target = isShardOverview(state) ? pickMachineToKill(state) : pickReplicaToKill(state)?.replicaId;
      if (target !== undefined) await dispatchCommand(services, createKillCommand(target));
    },
  },
  partition: {
    name: "Partition the network…",
    key: "p",
    group: "Faults",
    help: { description: "Choose which replicas can reach each other", synonyms: ["split", "cut", "netsplit"] },
    isAllowed: hasRun,
    perform: ({ store }) => store.getState().openPartitionForm(),
  },
  heal: {
    name: "Heal the network",
    key: "h",
    group: "Faults",
    help: { description: "End every partition", synonyms: ["partition", "split", "cut", "reconnect"] },
    isAllowed: (state) => hasRun(state) && state.disconnectedLinks.length > 0,
    notAllowedReason: "There is no partition.",
    whenPresenting: "keepsKey",
    keepsKeyWhenEmbedded: true,
    isIntention: true,
    perform: (services) => dispatchCommand(services, { kind: "heal" }),
  },
  gameDay: {
    name: "Inject random faults…",
    key: "g",
    group: "Faults",
    help: { description: "Repeat a fault on random targets", synonyms: ["chaos", "game day", "nemesis"] },
    isAllowed: hasRun,
    ...opensDialog({ kind: "gameDay" }),
  },
  powerOff: createPowerAction("off", "Stop all machines at once, keeping only their disks"),
  powerOn: createPowerAction("on", "Start all machines that are down"),
  rushHour: {
    name: "Example run: Rush hour (retry storm)",
    group: "Faults",
    help: {
      description: "Start a new run in which an overload outlasts its cause",
      synonyms: ["metastable", "goodput", "queues", "incident"],
    },
    isAllowed: hasConfig,
    isIntention: true,
    perform: async (services) => (await import("../../../controllers/overload/rushHour.ts")).startRushHour(services),
  },
  badImport: {
    name: "Example run: A bad import (backups)",
    group: "Faults",
    help: {
      description: "Start a new run, delete data by mistake, then restore it",
      synonyms: ["point-in-time recovery", "PITR", "RPO"],
    },
    isAllowed: hasConfig,
    isIntention: true,
    perform: async (services) => (await import("../../../controllers/backups/badImport.ts")).startBadImport(services),
  },
} satisfies ActionRecords;
