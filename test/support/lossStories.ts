// Scenarios that lose writes for known reasons, each after two earlier faults that have ended.
import { nameOf } from "../../src/base/ids.ts";
import { seconds } from "../../src/base/units.ts";
import { runScenario } from "../../src/cli/headless.ts";
import { liveLeader } from "../../src/model/cluster/world.ts";
import { compileTestScenario } from "../cli/scenarioHelpers.ts";

export type Action = { readonly at: string; readonly do: string } & Record<string, unknown>;

export interface StoryFile {
  readonly seed: number;
  readonly cluster: Record<string, unknown>;
  readonly actions: readonly Action[];
  readonly workload?: Record<string, unknown>;
  readonly until?: string;
}

export function compileFile(file: StoryFile, until?: number) {
  const defaults = { format: "replicascope-scenario", version: 1, workload: { writesPerSecond: 5 }, until: "18s" };
  return compileTestScenario({ ...defaults, ...file }, until === undefined ? undefined : seconds(until));
}

export function countLosses(file: StoryFile): number {
  return runScenario(compileFile(file)).report.writes.lost;
}

interface Roles {
  readonly leader: string;
  readonly follower: string;
  readonly other: string;
}

export interface LossStory {
  readonly cluster: Record<string, unknown>;
  /** The actions that an expert would blame. */
  readonly causes: (roles: Roles) => readonly Action[];
  /** Repairs and requests, which are needed but never blamed. */
  readonly others?: (roles: Roles) => readonly Action[];
  /** The options that an expert would blame, each with a safe `cluster`. */
  readonly settings?: Record<string, Record<string, unknown>>;
}

const isolate = ({ leader }: Roles) => ({ at: "11s", do: "partition", groups: [[leader, leader.replace("r", "c")]] });

export const LOSS_STORIES = {
  "a switch to asynchronous, and an isolated leader": {
    cluster: {},
    causes: (roles) => [
      { at: "10s", do: "setMode", mode: "async" },
      { ...isolate(roles), for: "3s" },
    ],
  },
  "an asynchronous cluster, and a partition that is healed by hand": {
    cluster: { mode: "async" },
    causes: (roles) => [isolate(roles)],
    others: () => [{ at: "14s", do: "heal" }],
    settings: { "cluster.mode": { mode: "quorum" } },
  },
  "W = 1, and an isolated leader": {
    cluster: { writeQuorum: 1 },
    causes: (roles) => [isolate(roles)],
    settings: { "cluster.writeQuorum": { writeQuorum: 2 } },
  },
  "a stale replica is elected": {
    cluster: {},
    causes: ({ leader, follower }) => [
      { at: "10s", do: "refuseWrites", replica: follower },
      { at: "13s", do: "setRule", rule: "logUpToDateCheck", on: false },
      { at: "14s", do: "crash", replica: leader },
    ],
  },
  "a forced promotion": {
    cluster: {},
    causes: ({ follower }) => [
      { at: "10s", do: "refuseWrites", replica: follower },
      { at: "14s", do: "promote", replica: follower },
    ],
  },
  "a lying disk": {
    cluster: {},
    causes: ({ leader, follower, other }) => [
      { at: "10s", do: "disk", replica: follower, lies: true, syncTime: "5s" },
      { at: "10.2s", do: "refuseWrites", replica: other },
      { at: "13s", do: "crash", replica: leader },
      { at: "13s", do: "crash", replica: follower },
    ],
    others: ({ follower, other }) => [
      { at: "13.1s", do: "restart", replica: follower },
      { at: "13.1s", do: "acceptWrites", replica: other },
    ],
  },
  "an unclean election": {
    cluster: { controller: { uncleanElection: true } },
    causes: ({ leader, follower, other }) => [
      { at: "10s", do: "crash", replica: follower, for: "4.5s" },
      { at: "10s", do: "crash", replica: other },
      { at: "14s", do: "crash", replica: leader },
    ],
    settings: { "cluster.controller.uncleanElection": { controller: { uncleanElection: false } } },
  },
  "last write wins, and a slow clock": {
    cluster: { mode: "leaderless" },
    causes: () => [{ at: "10s", do: "clock", replica: "r2", offset: "-1s" }],
    others: () => [
      { at: "11s", do: "write", client: "c1", id: "p-043", draft: 1 },
      { at: "11.3s", do: "write", client: "c2", id: "p-043", draft: 2 },
    ],
    settings: { "cluster.leaderless.conflictRule": { leaderless: { conflictRule: "siblings" } } },
  },
  "W = 1 without a leader, and a wiped disk": {
    cluster: { mode: "leaderless", writeQuorum: 1, readQuorum: 3 },
    causes: () => [
      { at: "10s", do: "partition", groups: [["r1", "c1"]], for: "5s" },
      { at: "13s", do: "wipe", replica: "r1" },
    ],
    settings: { "cluster.writeQuorum": { writeQuorum: 2 } },
  },
  "a sloppy quorum, and two wiped disks": {
    cluster: { mode: "leaderless", standIns: 1, leaderless: { sloppyQuorum: true } },
    causes: () => [
      { at: "10s", do: "partition", groups: [["r1", "r4", "c1"]], for: "5s" },
      { at: "13s", do: "wipe", replica: "r4" },
      { at: "13.1s", do: "wipe", replica: "r1" },
    ],
    settings: { "cluster.leaderless.sloppyQuorum": { leaderless: { sloppyQuorum: false } } },
  },
} satisfies Record<string, LossStory>;

/** The file's actions are the earlier faults, the story's other actions, the `harmless` ones and the causes. */
export function buildStory(story: LossStory, seed: number, harmless: readonly Action[]) {
  const past = [
    { at: "2s", do: "crash", replica: `r${1 + (seed % 3)}`, for: "1s" },
    { at: "5s", do: "pause", replica: `r${1 + ((seed >> 1) % 3)}`, for: "1s" },
  ];
  const { state } = runScenario(compileFile({ seed, cluster: story.cluster, actions: past }, 10));
  const leaderId = liveLeader(state)?.id;
  const leader = leaderId === undefined ? "r1" : nameOf(leaderId);
  const [follower = "", other = ""] = ["r3", "r2", "r1"].filter((name) => name !== leader);
  const roles = { leader, follower, other };
  const [kept, causes] = [[...past, ...(story.others?.(roles) ?? [])], story.causes(roles)];
  const file: StoryFile = { seed, cluster: story.cluster, actions: [...kept, ...harmless, ...causes] };
  return { file, kept, causes };
}
