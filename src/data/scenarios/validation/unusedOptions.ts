/** Finds the options of a scenario that cannot have an effect, whether a section or an action sets them. */

import { type Micros, NEVER, ZERO } from "../../../base/units.ts";
import { configAfterCommand } from "../../../model/cluster/configAfterCommand.ts";
import type { TimedCommand } from "../../../model/protocol/commands.ts";
import { hasController, hasLeader } from "../../../model/protocol/config/clusterTraits.ts";
import { featureOfRule } from "../../../model/protocol/config/commandFeatures.ts";
import type { RunConfig } from "../../../model/protocol/config/config.ts";
import {
  canAnyReplicaAnswer,
  effectiveReadPolicy,
  onlyLeaderAnswers,
  usesReadQuorum,
  usesWriteQuorum,
} from "../../../model/protocol/config/effectiveConfig.ts";
import { supports } from "../../../model/protocol/config/features.ts";
import { isSetting } from "../../../model/protocol/config/settingParts.ts";
import { parseDuration } from "../../formats/duration.ts";
import { listOptionFields } from "../config/optionFields.ts";
import { OPTION_SECTIONS } from "../config/optionSections.ts";
import { RULE_NAMES } from "../parsing/modelNames.ts";
import type { ScenarioFile } from "../schema.ts";
import { formatScenarioProblem, type JsonPath, problemAt } from "./scenarioProblem.ts";

/** What may happen at some time in a run. */
interface RunFacts {
  readonly hasReads: boolean;
  readonly hasQueues: boolean;
}

interface OptionCondition {
  /** `options` is the section or action that sets the option. */
  readonly isUsed: (config: RunConfig, run: RunFacts, options: object) => boolean;
  readonly reason: string;
}

const leaders: OptionCondition = {
  isUsed: ({ cluster }) => hasLeader(cluster),
  reason: 'Mode "leaderless" has no leader and no elections',
};
const noController: OptionCondition = {
  isUsed: ({ cluster }) => !hasController(cluster),
  reason: "A cluster with a controller does not use it",
};
const notLeaderless: OptionCondition = { ...leaders, reason: 'Mode "leaderless" does not use it' };

const reads: OptionCondition = {
  isUsed: (_, { hasReads }) => hasReads,
  reason: 'It applies only to reads and searches, and this run has none. Set "readsPerSecond" or "searchesPerSecond"',
};
const queues: OptionCondition = {
  isUsed: (_, { hasQueues }) => hasQueues,
  reason: 'Requests take no time in this run, so none waits in a queue. Set "scanTime" or "processingCost"',
};
/** `setRetries` replaces the whole retry policy, so only the `retries` next to the option count. */
const retries: OptionCondition = {
  isUsed: (_config, _run, options) => "retries" in options && Number(options.retries) > 0,
  reason: 'It applies only to retries. Set "retries" next to it to 1 or more',
};

const FIELDS = Object.values(OPTION_SECTIONS).flatMap(listOptionFields);

/** Conditions by name, for sections and actions alike. A warning gives the first one that is never met. */
const CONDITIONS: readonly (readonly [option: string, condition: OptionCondition])[] = [
  ...FIELDS.flatMap(([name, { metadata }]) => (metadata.precondition ? [[name, metadata.precondition] as const] : [])),
  [
    "writeQuorum",
    {
      isUsed: ({ cluster }) => usesWriteQuorum(cluster),
      reason: 'It applies only in the modes "quorum" and "leaderless"',
    },
  ],
  [
    "readQuorum",
    {
      isUsed: ({ cluster }) => usesReadQuorum(cluster),
      reason: 'It applies only with "readPolicy": "quorum" or in mode "leaderless"',
    },
  ],
  [
    "readPolicy",
    { isUsed: (config) => supports("readPolicy", config), reason: 'In mode "leaderless", set "readQuorum" instead' },
  ],
  [
    "stalenessBound",
    {
      isUsed: ({ cluster }) => effectiveReadPolicy(cluster) === "bounded",
      reason: 'It applies only with "readPolicy": "bounded"',
    },
  ],
  ["degrade", { ...noController, reason: 'With a controller, the in-sync set shrinks instead, down to "minInSync"' }],
  ["degrade", { isUsed: ({ cluster }) => cluster.mode === "synchronous", reason: 'It applies only in mode "sync"' }],
  ["electionTimeout", leaders],
  ...["membershipChange", "changeCounts", ...RULE_NAMES.filter((rule) => featureOfRule(rule) === "votingRules")].map(
    (option) => [option, noController] as const,
  ),
  ...[
    "membershipChange",
    "changeCounts",
    // A replica that joins a leaderless cluster can be a learner too.
    ...RULE_NAMES.filter((rule) => featureOfRule(rule) !== undefined && rule !== "learnersFirst"),
  ].map((option) => [option, notLeaderless] as const),
  ...["predecessorTimeout", "fetchGrace"].flatMap((option) => [
    [option, leaders] as const,
    [option, noController] as const,
  ]),
  ["heartbeatInterval", leaders],
  ["entriesPerMessage", leaders],
  ["leader", leaders],
  [
    "leaderless",
    { isUsed: (config) => supports("leaderlessSettings", config), reason: 'It applies only in mode "leaderless"' },
  ],
  [
    "metadata",
    {
      isUsed: ({ cluster }) => !hasLeader(cluster) || cluster.metadata === undefined,
      reason: 'It applies only in mode "leaderless"',
    },
  ],
  [
    "quorumOf",
    {
      isUsed: ({ cluster }) => cluster.regions.length > 0,
      reason:
        'It needs "cluster.regions", which a sharded cluster cannot have. Quorums count the replicas in all zones',
    },
  ],
  ["findLeaderAfter", leaders],
  [
    "visitTime",
    { isUsed: ({ cluster }) => cluster.searchIndex !== undefined, reason: 'It applies only with a "searchIndex"' },
  ],
  [
    "hedgeAfter",
    {
      isUsed: ({ cluster }) => canAnyReplicaAnswer(cluster),
      reason:
        'Reads are hedged only under the read policies "any", "session", "monotonic" and "bounded", in a cluster with a leader',
    },
  ],
  ["retries", reads],
  ["retryBackoff", retries],
  ["retryBudget", retries],
  [
    "loadBalancing",
    {
      isUsed: ({ cluster }) => !onlyLeaderAnswers(cluster.readPolicy),
      reason: 'The read policies "leader" and "linearizable" send every read and search to the leader',
    },
  ],
  ["loadBalancing", reads],
  ["queueTimeout", reads],
  ["queueTimeout", queues],
  ["queueOrder", reads],
  ["queueOrder", queues],
];

/** Like neutral values, these turn a feature off, which promises no effect. */
const OFF_VALUES: Readonly<Record<string, unknown>> = {
  findLeaderAfter: "0s",
  visitTime: "0s",
  hedgeAfter: "0s",
  minInSync: 1,
  quorumOf: "all",
  ...Object.fromEntries(
    FIELDS.flatMap(([name, { metadata }]) => ("neutral" in metadata ? [[name, metadata.neutral]] : [])),
  ),
};

/** A configuration, and the time at which the next one replaces it. */
interface Period {
  readonly config: RunConfig;
  readonly until: Micros;
}

function listPeriods(initialConfig: RunConfig, commands: readonly TimedCommand[]): readonly Period[] {
  const periods: Period[] = [];
  let config = initialConfig;
  for (const { at, command } of commands) {
    if (command.kind !== "leftOut" && !isSetting(command)) continue;
    periods.push({ config, until: at });
    config = configAfterCommand(config, command);
  }
  return [...periods, { config, until: NEVER }];
}

function findRunFacts({ actions = [] }: ScenarioFile, periods: readonly Period[]): RunFacts {
  const verbs = new Set(actions.map((action) => (action.do === "randomFaults" ? action.fault : action.do)));
  const configs = periods.map(({ config }) => config);
  const hasRate = configs.some(({ workload }) => workload.readsPerSecond + workload.searchesPerSecond > 0);
  const hasCost = configs.some(({ cluster }) =>
    [cluster.processingCost, cluster.scanTime, cluster.visitTime, cluster.diskSync].some((cost = ZERO) => cost > 0),
  );
  return {
    hasReads: hasRate || verbs.has("read") || verbs.has("search"),
    hasQueues: hasCost || verbs.has("slow") || verbs.has("pause") || verbs.has("disk"),
  };
}

/** `isInteractive` is true if a user can add requests and faults to the run. */
export function warnAboutUnusedOptions(
  file: ScenarioFile,
  config: RunConfig,
  commands: readonly TimedCommand[],
  isInteractive: boolean,
): readonly string[] {
  const periods = listPeriods(config, commands);
  const run = isInteractive ? { hasReads: true, hasQueues: true } : findRunFacts(file, periods);
  const check = (path: JsonPath, options: object, from: Micros = ZERO): readonly string[] =>
    Object.entries(options).flatMap(([key, value]) => {
      if (value === undefined || value === "default" || value === OFF_VALUES[key]) return [];
      const option = key === "on" && "do" in options && options.do === "setDegrade" ? "degrade" : key;
      const isMet = ({ isUsed }: OptionCondition): boolean =>
        periods.some((period) => period.until > from && isUsed(period.config, run, options));
      const [, unmet] = CONDITIONS.find(([name, condition]) => name === option && !isMet(condition)) ?? [];
      return unmet === undefined
        ? []
        : [formatScenarioProblem(problemAt([...path, key], `has no effect. ${unmet.reason}.`))];
    });
  return [
    ...check(["cluster"], file.cluster ?? {}),
    ...check(["cluster", "rules"], file.cluster?.rules ?? {}),
    ...check(["cluster", "controller"], file.cluster?.controller ?? {}),
    ...check(["cluster", "leaderless"], file.cluster?.leaderless ?? {}),
    ...check(["cluster", "metadata"], (config.cluster.metadata && file.cluster?.metadata) ?? {}),
    ...check(["cluster", "searchIndex"], file.cluster?.searchIndex ?? {}),
    ...check(["workload"], file.workload ?? {}),
    ...check(["shards"], file.shards ?? {}),
    ...(file.actions ?? []).flatMap((action, position) =>
      action.do.startsWith("set")
        ? check(["actions", position], action, parseDuration(action.at ?? action.every ?? "0s"))
        : [],
    ),
  ];
}
