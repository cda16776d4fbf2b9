/** Everything that the drill knows about each standard failure. Every field is required, so none has a silent default. */

import type { FailureId } from "../data/databases/failures.ts";
import { hasController, hasLeader } from "../model/protocol/config/clusterTraits.ts";
import type { RunConfig } from "../model/protocol/config/config.ts";
import { listFollowerAbsences } from "./drillTiming.ts";
import type { FailureTask, FaultTimes } from "./drillTypes.ts";
import {
  crashController,
  crashFollowerThenLeader,
  crashLeader,
  crashZone,
  type FailureScript,
  freezeFollower,
  freezeLeader,
  isolateLeader,
  loseDisk,
  restartAll,
  restartLeader,
  waitWithoutFault,
} from "./failureScripts.ts";
import { listZoneNames } from "./faultTargets.ts";
import {
  describeBothDown,
  describeFaultLength,
  describeQuickRestart,
  describeRollingRestart,
  type LengthNotes,
} from "./lengthNotes.ts";

export interface FailureName {
  readonly title: string;
  /** Completes a sentence with "if". */
  readonly condition: string;
}

export interface Failure {
  readonly name: FailureName;
  readonly leaderlessName: FailureName;
  readonly play: FailureScript;
  /** Undefined if the failure applies to the cluster. */
  readonly explainInapplicable: (config: RunConfig) => string | undefined;
  /** Each seed runs all variants, and the worst one counts. */
  readonly listVariants: (
    config: RunConfig,
    times: FaultTimes,
  ) => readonly Pick<FailureTask, "zone" | "absence" | "downtime">[];
  /** What fails. With "both", a follower fails before the leader, and with "each", all replicas stop in turn. */
  readonly victim: "nothing" | "leader" | "follower" | "both" | "each" | "zone" | "controller";
  /** A fault that ends with a "restart" lasts at least as long as one. One that ends by "itself" ignores the fault length. */
  readonly ending: "repair" | "restart" | "itself";
  /** True if the leader's process stays dead while its machine refuses connections. */
  readonly closesConnections: boolean;
  /** True if the heartbeat interval can change a figure, such as an outage of a fraction of a second. */
  readonly dependsOnHeartbeats: boolean;
  /** `--exempt` with any of these failures also exempts this one. */
  readonly exemptWith: readonly FailureId[];
  /** The cell's text if writes resume only with the repair. */
  readonly untilRepair: string;
  readonly describeLengths: LengthNotes;
}

const appliesAlways: Failure["explainInapplicable"] = () => undefined;
const listOneVariant: Failure["listVariants"] = () => [{}];

export const FAILURES: Readonly<Record<FailureId, Failure>> = {
  none: {
    name: { title: "Nothing fails", condition: "nothing fails" },
    leaderlessName: { title: "Nothing fails", condition: "nothing fails" },
    play: waitWithoutFault,
    explainInapplicable: appliesAlways,
    listVariants: listOneVariant,
    victim: "nothing",
    ending: "itself",
    closesConnections: false,
    dependsOnHeartbeats: true,
    exemptWith: [],
    untilRepair: "Until it returns",
    describeLengths: () => [],
  },
  "leader-crash": {
    name: { title: "The leader crashes", condition: "the leader crashes" },
    leaderlessName: { title: "A replica crashes", condition: "a replica crashes" },
    play: crashLeader,
    explainInapplicable: appliesAlways,
    listVariants: listOneVariant,
    victim: "leader",
    ending: "restart",
    closesConnections: true,
    dependsOnHeartbeats: true,
    exemptWith: [],
    untilRepair: "Until it returns",
    describeLengths: describeFaultLength,
  },
  "leader-pause": {
    name: { title: "The leader freezes", condition: "the leader freezes" },
    leaderlessName: { title: "A replica freezes", condition: "a replica freezes" },
    play: freezeLeader,
    explainInapplicable: appliesAlways,
    listVariants: listOneVariant,
    victim: "leader",
    ending: "repair",
    closesConnections: false,
    dependsOnHeartbeats: false,
    exemptWith: [],
    untilRepair: "Until it returns",
    describeLengths: describeFaultLength,
  },
  "follower-pause": {
    name: { title: "A follower freezes", condition: "a follower freezes" },
    leaderlessName: { title: "A follower freezes", condition: "a follower freezes" },
    play: freezeFollower,
    explainInapplicable: ({ cluster }) => (hasLeader(cluster) && cluster.replicaCount > 1 ? undefined : "no followers"),
    listVariants: listOneVariant,
    victim: "follower",
    ending: "repair",
    closesConnections: false,
    dependsOnHeartbeats: false,
    exemptWith: [],
    untilRepair: "Until it returns",
    describeLengths: describeFaultLength,
  },
  "leader-isolated": {
    name: { title: "The leader is isolated with a client", condition: "the leader is isolated" },
    leaderlessName: { title: "A replica is isolated with a client", condition: "a replica is isolated" },
    play: isolateLeader,
    explainInapplicable: appliesAlways,
    listVariants: listOneVariant,
    victim: "leader",
    ending: "repair",
    closesConnections: false,
    dependsOnHeartbeats: false,
    exemptWith: [],
    untilRepair: "Until it heals",
    describeLengths: describeFaultLength,
  },
  "follower-then-leader": {
    name: { title: "A follower fails, then the leader", condition: "a follower and then the leader fail" },
    leaderlessName: { title: "A replica fails, then another", condition: "two replicas fail" },
    play: crashFollowerThenLeader,
    explainInapplicable: ({ cluster }) => (cluster.replicaCount > 1 ? undefined : "only one replica"),
    listVariants: (config, { faultLength }) =>
      listFollowerAbsences(config, faultLength).map((absence) => ({ absence })),
    victim: "both",
    ending: "repair",
    closesConnections: true,
    dependsOnHeartbeats: true,
    exemptWith: [],
    untilRepair: "Until both return",
    describeLengths: describeBothDown,
  },
  "controller-down": {
    name: { title: "The controller is down", condition: "the controller is down" },
    leaderlessName: { title: "The controller is down", condition: "the controller is down" },
    play: crashController,
    explainInapplicable: ({ cluster }) => (hasController(cluster) ? undefined : "no controller"),
    listVariants: listOneVariant,
    victim: "controller",
    ending: "repair",
    closesConnections: false,
    dependsOnHeartbeats: false,
    exemptWith: [],
    untilRepair: "Until it returns",
    describeLengths: describeFaultLength,
  },
  "zone-outage": {
    name: { title: "A zone goes down", condition: "a zone goes down" },
    leaderlessName: { title: "A zone goes down", condition: "a zone goes down" },
    play: crashZone,
    explainInapplicable: (config) => (listZoneNames(config).length > 0 ? undefined : "no zones"),
    listVariants: (config) => listZoneNames(config).map((zone) => ({ zone })),
    victim: "zone",
    ending: "restart",
    closesConnections: false,
    dependsOnHeartbeats: false,
    exemptWith: [],
    untilRepair: "Until it returns",
    describeLengths: describeFaultLength,
  },
  "disk-loss": {
    name: { title: "The leader’s machine and disk die", condition: "the leader’s machine and disk die" },
    leaderlessName: { title: "A machine and its disk die", condition: "a machine and its disk die" },
    play: loseDisk,
    explainInapplicable: appliesAlways,
    listVariants: listOneVariant,
    victim: "leader",
    ending: "restart",
    closesConnections: false,
    dependsOnHeartbeats: false,
    exemptWith: [],
    untilRepair: "Until it returns",
    describeLengths: describeFaultLength,
  },
  "rolling-restart": {
    name: { title: "Rolling restart", condition: "the replicas restart in turn" },
    leaderlessName: { title: "Rolling restart", condition: "the replicas restart in turn" },
    play: restartAll,
    explainInapplicable: appliesAlways,
    listVariants: listOneVariant,
    victim: "each",
    ending: "itself",
    closesConnections: false,
    dependsOnHeartbeats: true,
    exemptWith: [],
    untilRepair: "Until it returns",
    describeLengths: describeRollingRestart,
  },
  "leader-restart": {
    name: { title: "The leader restarts at once", condition: "the leader restarts at once" },
    leaderlessName: { title: "A replica restarts at once", condition: "a replica restarts at once" },
    play: restartLeader,
    explainInapplicable: appliesAlways,
    listVariants: (_, { quickRestartTime }) => [{ downtime: quickRestartTime }],
    victim: "leader",
    ending: "itself",
    closesConnections: false,
    dependsOnHeartbeats: true,
    // A quick restart is a kind of crash, so a build that exempts crashes need not know of it.
    exemptWith: ["leader-crash"],
    untilRepair: "Until it returns",
    describeLengths: describeQuickRestart,
  },
};

export function restartsOnlyCopy(id: FailureId, { cluster }: RunConfig): boolean {
  return cluster.replicaCount === 1 && FAILURES[id].ending === "itself" && FAILURES[id].victim !== "nothing";
}

/** The name that fits all of these clusters. It speaks of a leader if any of them has one. */
export function nameFailure(id: FailureId, ...clusters: readonly { readonly hasLeader: boolean }[]): FailureName {
  return clusters.some((cluster) => cluster.hasLeader) ? FAILURES[id].name : FAILURES[id].leaderlessName;
}
