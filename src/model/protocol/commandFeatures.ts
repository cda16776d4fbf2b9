/** The feature that each command needs. */
import type { Command, SelectorCommand, TimedCommand } from "./commands.ts";
import type { Rules } from "./config.ts";
import type { Feature } from "./featureTable.ts";

/** Undefined means that the command works in every cluster. */
export const FEATURE_OF_COMMAND: Readonly<Record<Exclude<Command["kind"], "setRule">, Feature | undefined>> = {
  setTimings: "elections",
  promote: "leaderChange",
  transfer: "leaderChange",
  crashController: "controller",
  restartController: "controller",
  pauseController: "controller",
  resumeController: "controller",
  setPolicy: "readPolicy",
  setDegrade: "degradedMode",
  setLeaderless: "leaderlessSettings",
  setRetries: "overload",
  setLoadBalancing: "overload",
  setQueueTimeout: "overload",
  setQueueOrder: "overload",
  backup: "backups",
  restoreBackup: "backups",
  read: "scriptedRead",
  deleteCategory: "bulkDelete",
  reembed: "reembedding",
  setGameDay: "randomFaults",
  distance: "distance",
  addReplica: "manualMembership",
  removeReplica: "manualMembership",
  replaceReplica: "manualMembership",
  changeMembers: "manualMembership",
  setMembership: "membershipRules",
  forceNewCluster: "forceNewCluster",
  restartAll: "rollingRestart",
  addMachine: "machines",
  removeMachine: "machines",
  setNprobe: "searchRouting",
  setRouting: "searchRouting",
  setAskAgain: "hedgeChange",
  crash: undefined,
  restart: undefined,
  wipe: undefined,
  pause: undefined,
  resume: undefined,
  slow: undefined,
  refuseWrites: undefined,
  acceptWrites: undefined,
  clock: undefined,
  disk: undefined,
  corrupt: undefined,
  isolate: undefined,
  partition: undefined,
  heal: undefined,
  cut: undefined,
  restore: undefined,
  message: undefined,
  cancelOrder: undefined,
  setMode: undefined,
  setQuorum: undefined,
  setCosts: undefined,
  setSearchIndex: undefined,
  setNetwork: undefined,
  setLink: undefined,
  setRates: undefined,
  write: undefined,
  search: undefined,
  retry: undefined,
};

export const VOTING_RULES: readonly (keyof Rules)[] = [
  "logUpToDateCheck",
  "keepVoteForTerm",
  "preVote",
  "checkQuorum",
  "commitBeforeChange",
  "strictReconfigCheck",
];

/** Undefined for the rules about the contents of a disk, which every cluster has. */
export function featureOfRule(rule: keyof Rules): Feature | undefined {
  if (VOTING_RULES.includes(rule)) return "votingRules";
  return rule === "persistLog" || rule === "checksum" ? undefined : "raftRules";
}

export function featureOfCommand(command: Command | SelectorCommand): Feature | undefined {
  if (command.kind === "leftOut" || command.kind === "nextMessage") return undefined;
  if (command.kind === "setRule") return featureOfRule(command.rule);
  return FEATURE_OF_COMMAND[command.kind === "aimed" ? command.verb.kind : command.kind];
}

export function usesFeature(commands: readonly TimedCommand[], feature: Feature): boolean {
  return commands.some(({ command }) => featureOfCommand(command) === feature);
}
