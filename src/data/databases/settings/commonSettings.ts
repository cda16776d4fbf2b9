/** The settings that several databases have under different names. */
import { formatList, plural } from "../../../base/formatText.ts";
import { groupBy } from "../../../base/groupBy.ts";
import { MAX_REPLICAS } from "../../../base/ids.ts";
import { hasController } from "../../../model/protocol/config/clusterTraits.ts";
import type { ClusterConfig, ReadPolicy } from "../../../model/protocol/config/config.ts";
import {
  effectiveReadPolicy,
  minimumInSync,
  replicasToAcknowledge,
} from "../../../model/protocol/config/effectiveConfig.ts";
import { defaultQuorumSize } from "../../../model/protocol/replication/quorumSizes.ts";
import { MAX_SHARDS } from "../../../model/protocol/shards/shards.ts";
import type { MappedConfig, Setting, SettingGroup } from "./settingTable.ts";
import { integerWithUnit, oneOfWords } from "./settingValues.ts";

type Details = Pick<Setting<number>, "prefix" | "default" | "caveats">;

/** `uncountedReplicas` is 1 if the database leaves the leader out of the number. */
export function defineReplicaCount(name: string, details: Details, uncountedReplicas = 0): SettingGroup {
  return {
    label: "Replicas",
    settings: {
      [name]: {
        ...details,
        description: uncountedReplicas === 0 ? "Copies of each item." : "Copies besides the primary.",
        format: integerWithUnit("count", {
          min: 1 - uncountedReplicas,
          simulatedMax: MAX_REPLICAS - uncountedReplicas,
        }),
        optionPaths: ["cluster.replicas"],
        ...(uncountedReplicas > 0 && { formula: `${name} + ${uncountedReplicas}` }),
      },
    },
    read: ({ cluster }) => ({ values: { [name]: cluster.replicaCount - uncountedReplicas } }),
    write: (values) => ({ "cluster.replicas": Number(values[name]) + uncountedReplicas }),
  };
}

export function defineShardCount(name: string, details: Details, limit: { readonly max?: number } = {}): SettingGroup {
  const format = integerWithUnit("count", { min: 1, ...limit, simulatedMax: MAX_SHARDS });
  return {
    label: "Shards",
    settings: { [name]: { ...details, description: "Number of shards.", format, optionPaths: ["shards.count"] } },
    read: ({ shards }) => ({ values: { [name]: shards?.count ?? 1 } }),
    write: (values, { shards }) => (shards === undefined && values[name] === 1 ? {} : { "shards.count": values[name] }),
  };
}

/** For a database whose writes wait for every healthy replica: how many there must be. Undefined if writes do not. */
export function countRequiredReplicas(cluster: ClusterConfig): number | undefined {
  const requiredCopies = replicasToAcknowledge(cluster);
  if (hasController(cluster)) return requiredCopies === cluster.replicaCount ? minimumInSync(cluster) : undefined;
  return requiredCopies > 1 ? requiredCopies : undefined;
}

export function checkEnoughReplicas(requiredReplicas: number, { cluster }: MappedConfig): string | undefined {
  if (requiredReplicas <= cluster.replicaCount) return undefined;
  return `Every write would need ${requiredReplicas} replicas, but the cluster has only ${plural(cluster.replicaCount, "replica")}. Change this setting, or add replicas.`;
}

interface SearchTarget extends Pick<Setting<string>, "description" | "default" | "caveats"> {
  /** The read policy of each value. The first value with a policy describes a cluster that has it. */
  readonly policies: Readonly<Record<string, ReadPolicy>>;
  /** The values that select only some of the replicas that answer in the simulation. */
  readonly approximated?: readonly string[];
  readonly note: string;
  readonly print: (value: string) => string;
}

/** The client's setting that decides where searches go. */
export function defineSearchTarget(name: string, target: SearchTarget): SettingGroup {
  const { policies, approximated = [], note, print, ...details } = target;
  const policyNames = Object.keys(policies);
  const formula = groupBy(policyNames, (word) => `${policies[word]}`)
    .map((synonyms) => `${policies[synonyms[0]]} for ${formatList(synonyms, "or")}`)
    .join("; ");
  return {
    label: "Read",
    formSection: "main",
    settings: { [name]: { ...details, format: oneOfWords(policyNames), optionPaths: ["cluster.readPolicy"], formula } },
    note,
    approximate: (values) =>
      approximated.includes(`${values[name]}`)
        ? `With ${name}=${values[name]}, the simulation lets any replica answer, including the leader.`
        : undefined,
    read: ({ cluster }) => {
      const word = policyNames.find((candidate) => policies[candidate] === effectiveReadPolicy(cluster));
      return word === undefined ? undefined : { values: { [name]: word } };
    },
    write: (values) => ({ "cluster.readPolicy": policies[`${values[name]}`] }),
    print: (values) => print(`${values[name]}`),
  };
}

export type Level = "ONE" | "TWO" | "THREE" | "QUORUM" | "ALL";

export function countLevel(level: Level, replicas: number): number {
  return { ONE: 1, TWO: 2, THREE: 3, QUORUM: defaultQuorumSize(replicas), ALL: replicas }[level];
}

/** The level of the cluster's writes. Of several that fit, the level that still fits after adding a replica. */
export function findWriteLevel<KnownLevel extends Level>(
  levels: readonly KnownLevel[],
  cluster: ClusterConfig,
  groupSizes: readonly number[] = [cluster.replicaCount],
): KnownLevel | undefined {
  const requiredCopies = replicasToAcknowledge(cluster);
  const matches = levels.filter((level) => groupSizes.every((size) => countLevel(level, size) === requiredCopies));
  const preferredLevel = { asynchronous: "ONE", synchronous: "ALL", quorum: "QUORUM", leaderless: "QUORUM" }[
    cluster.mode
  ];
  return matches.find((level) => level === preferredLevel) ?? matches.at(-1);
}
