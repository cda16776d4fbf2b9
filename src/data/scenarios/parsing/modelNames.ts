/** Names that the scenario format shares with the model. The compiler reports a name that these lists lack. */
import {
  type Address,
  type ClientId,
  CONTROLLER,
  clientId,
  controllerMemberId,
  type ReplicaId,
  replicaId,
} from "../../../base/ids.ts";
import type { SettingPart } from "../../../model/protocol/commands.ts";
import type { ReadPolicy, Rules } from "../../../model/protocol/config/config.ts";
import { DEFAULT_RULES } from "../../../model/protocol/config/defaults.ts";
import { LEADERLESS_KINDS } from "../../../model/protocol/leaderless/leaderless.ts";
import type { Message } from "../../../model/protocol/network/messages.ts";

function isRule(name: string): name is keyof Rules {
  return Object.hasOwn(DEFAULT_RULES, name);
}

const [firstRule = "preVote", ...otherRules] = Object.keys(DEFAULT_RULES).filter(isRule);

export const RULE_NAMES: readonly [keyof Rules, ...(keyof Rules)[]] = [firstRule, ...otherRules];

/** The individual options of actions that change several settings at once. */
export const SETTING_OPTION_NAMES = [
  "writeQuorum",
  "readQuorum",
  "readPolicy",
  "stalenessBound",
  "electionTimeout",
  "heartbeatInterval",
  "processingCost",
  "fsyncTime",
  "latency",
  "loss",
  "duplication",
  "reordering",
  "bandwidth",
  "writesPerSecond",
  "readsPerSecond",
  "searchesPerSecond",
] as const;

type PartKey = (typeof SETTING_OPTION_NAMES)[number];

export function toOptionName(part: SettingPart): PartKey {
  return part === "diskSync" ? "fsyncTime" : part;
}

export const READ_POLICIES = [
  "any",
  "session",
  "monotonic",
  "bounded",
  "leader",
  "linearizable",
  "quorum",
] as const satisfies readonly ReadPolicy[];

const messages: Readonly<Record<Message["kind"], true>> = {
  requestVote: true,
  voteReply: true,
  timeoutNow: true,
  appendEntries: true,
  appendReply: true,
  installSnapshot: true,
  snapshotReply: true,
  writeRequest: true,
  readRequest: true,
  clientReply: true,
  leaderQuestion: true,
  leaderName: true,
  readProbe: true,
  readProbeReply: true,
  readWait: true,
  readWaitReply: true,
  ping: true,
  pingReply: true,
  connectionClosed: true,
  ...LEADERLESS_KINDS,
};

export function isMessageKind(name: string): name is Message["kind"] {
  return Object.hasOwn(messages, name);
}

export const MESSAGE_KINDS: readonly string[] = Object.keys(messages);

/** The name of a machine for a replica: `m2` for `r2`. Names of clients stay as they are. */
export function toMachineName(name: string): string {
  return name.replace(/^r(?=\d)/, "m");
}

/** Accepts `r2` or `m2`: in a sharded cluster, machine 2 has the same id as replica 2. */
export function parseReplicaName(name: string): ReplicaId {
  return replicaId(Number(name.slice(1)));
}

export function parseClientName(name: string): ClientId {
  return clientId(Number(name.slice(1)));
}

/** The id of the replica, machine or client with this name. */
export function parseMemberName(name: string): Address {
  if (name === "controller") return CONTROLLER;
  if (CONTROLLER_MEMBER_NAME.test(name)) return controllerMemberId(Number(name.at(-1)));
  return name.startsWith("c") ? parseClientName(name) : parseReplicaName(name);
}

/** In a partition, "controller2" is the second of `cluster.controller.members`, if it runs on no data machine. */
const CONTROLLER_MEMBER_NAME = /^controller[1-9]$/;
