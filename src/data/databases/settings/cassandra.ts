import { MAX_REPLICAS, nameOf, replicaIds } from "../../../base/ids.ts";
import { seconds } from "../../../base/units.ts";
import { hasLeader } from "../../../model/protocol/config/clusterTraits.ts";
import type { ClusterConfig } from "../../../model/protocol/config/config.ts";
import { leaderlessConfigOf, usesRegionalQuorums } from "../../../model/protocol/config/effectiveConfig.ts";
import { checkEnoughReplicas, countLevel, findWriteLevel } from "./commonSettings.ts";
import type { SettingGroup, SettingTable } from "./settingTable.ts";
import { integerWithUnit, ON_OR_OFF, oneOfWords, timeWithUnit, type ValueFormat } from "./settingValues.ts";

type Factors = readonly (readonly [dataCentre: string, copies: number])[];

const FACTOR = integerWithUnit("count", { min: 1, simulatedMax: MAX_REPLICAS });
/** One entry of a map in CQL or JSON, with the brace or comma before it. */
const MAP_ENTRY = /[{,]\s*(?:'((?:[^']|'')+)'|"([^"\\]+)"|([\w-]+))\s*:\s*['"]?([\w.]+)['"]?\s*/gy;

/** Empty unless the text is a map such as {'class': 'NetworkTopologyStrategy', 'east': 3}. */
function parseFactors(text: string): Factors {
  if (text.replace(MAP_ENTRY, "") !== "}") return [];
  return [...text.matchAll(MAP_ENTRY)]
    .map(
      ([, cql, json, unquotedName = "", factor]) =>
        [cql?.replaceAll("''", "'") ?? json ?? unquotedName, Number(factor)] as const,
    )
    .filter(([name]) => name !== "class");
}

function formatFactors(factors: Factors): string {
  return `{${factors.map(([name, factor]) => `'${name.replaceAll("'", "''")}': ${factor}`).join(", ")}}`;
}

function sumFactors(factors: Factors): number {
  return factors.reduce((sum, [, factor]) => sum + factor, 0);
}

const REPLICATION_FORMAT: ValueFormat<number | string> = {
  accepts: "a whole number, at least 1, or one for each data centre, as in {'east': 3, 'west': 3}",
  parse: (text) => {
    if (/^\d+$/.test(text)) return FACTOR.parse(text);
    const factors = parseFactors(text);
    const isPlain = factors.some(([name]) => name === "replication_factor");
    const hasCounts = factors.length > 0 && factors.every(([, factor]) => Number.isInteger(factor) && factor > 0);
    if (!hasCounts || (isPlain && factors.length > 1)) return { problem: `must be ${REPLICATION_FORMAT.accepts}` };
    const total = FACTOR.parse(String(sumFactors(factors)));
    return isPlain || "problem" in total ? total : { value: formatFactors(factors) };
  },
};

const REPLICATION: SettingGroup<{ replication_factor: number | string }> = {
  label: "Replicas",
  settings: {
    replication_factor: {
      otherNames: ["replication"],
      description: "Copies of each row.",
      format: REPLICATION_FORMAT,
      optionPaths: ["cluster.replicas", "cluster.regions"],
      formula: "the sum of the replication factors",
      caveats: [
        {
          text: "After raising replication_factor, run nodetool repair -full on one node at a time. Until then, reads at ONE can miss existing data.",
          source: "https://cassandra.apache.org/doc/latest/cassandra/overview/faq/index.html",
        },
      ],
    },
  },
  note: "In the keyspace’s replication. Each data centre is a region.",
  read: ({ cluster: { regions, replicaCount } }) => {
    if (regions.length === 0) return { values: { replication_factor: replicaCount } };
    const factors: Factors = regions.map(({ name, replicas }) => [name, replicas.length]);
    if (sumFactors(factors) < replicaCount) return { none: "Every replica must belong to a data centre." };
    return { values: { replication_factor: formatFactors(factors) } };
  },
  write: ({ replication_factor: value }) => {
    if (typeof value === "number") return { "cluster.replicas": value };
    const factors = parseFactors(value);
    const unplacedReplicas = replicaIds(sumFactors(factors)).map(nameOf);
    const regions = factors.map(([name, factor]) => ({ name, replicas: unplacedReplicas.splice(0, factor) }));
    return { "cluster.replicas": sumFactors(factors), "cluster.regions": regions };
  },
  print: ({ replication_factor: value }) =>
    `{'class': 'NetworkTopologyStrategy', ${typeof value === "number" ? `'replication_factor': ${value}}` : value.slice(1)}`,
};

const GLOBAL_LEVELS = ["ONE", "TWO", "THREE", "QUORUM", "ALL"] as const;
const LEVELS = [...GLOBAL_LEVELS, "LOCAL_ONE", "LOCAL_QUORUM"] as const;

function listRegionSizes({ regions, replicaCount }: ClusterConfig): readonly number[] {
  return regions.length === 0 ? [replicaCount] : regions.map(({ replicas }) => replicas.length);
}

/** W for each data centre that counts by itself, or for the whole cluster. */
function listQuorums(level: (typeof LEVELS)[number], cluster: ClusterConfig): readonly number[] {
  if (level === "LOCAL_QUORUM") return listRegionSizes(cluster).map((size) => countLevel("QUORUM", size));
  return [level === "LOCAL_ONE" ? 1 : countLevel(level, cluster.replicaCount)];
}

const WRITES: SettingGroup<{ consistency: (typeof LEVELS)[number] }> = {
  label: "Write",
  formSection: "main",
  settings: {
    consistency: {
      otherNames: ["CONSISTENCY", "consistency_level", "consistencyLevel"],
      description: "Replicas that a write waits for.",
      format: oneOfWords(LEVELS),
      default: "LOCAL_ONE",
      optionPaths: ["cluster.writeQuorum", "cluster.leaderless.quorumOf"],
      notSimulated: {
        ANY: "A hint alone would acknowledge a write that no replica has. The closest level is ONE.",
        EACH_QUORUM: "Writes would need a majority in every data centre, and stop when one goes down.",
      },
      caveats: [],
    },
  },
  read: ({ cluster }) => {
    if (!usesRegionalQuorums(cluster)) {
      const level = findWriteLevel(GLOBAL_LEVELS, cluster);
      return level
        ? { values: { consistency: level } }
        : { none: "The levels are one, two, three, a majority and all." };
    }
    const level = findWriteLevel(["ONE", "QUORUM"], cluster, listRegionSizes(cluster));
    if (level === undefined) return { none: "The levels for the local region are one replica and a majority." };
    return { values: { consistency: `LOCAL_${level}` } };
  },
  check: ({ consistency }, config) => {
    const quorums = listQuorums(consistency, config.cluster);
    if (new Set(quorums).size === 1) return checkEnoughReplicas(Math.max(...quorums), config);
    return "LOCAL_QUORUM is simulated only if a majority has the same size in every data centre. Give them equally many replicas.";
  },
  approximate: ({ consistency }, { cluster, shards }) => {
    if (consistency.startsWith("LOCAL") && shards?.zones !== undefined)
      return `With shards, the zones are racks of one data centre, so ${consistency} counts the replicas in all of them. To test several data centres, leave out the shards.`;
    if (!consistency.startsWith("LOCAL") || cluster.regions.length < 2 || !listRegionSizes(cluster).includes(1))
      return undefined;
    return consistency === "LOCAL_QUORUM"
      ? "Each zone counts as a data centre, so LOCAL_QUORUM waits for only one replica. If your zones are racks of one data centre, choose QUORUM."
      : "Each zone counts as a data centre, so at LOCAL_ONE a client stays with its zone’s only replica. If your zones are racks of one data centre, choose ONE.";
  },
  // Of levels that are equal now, this one stays a majority when replicas are added.
  listAlternatives: () => [{ consistency: "QUORUM" }],
  write: ({ consistency }, { cluster }) => ({
    "cluster.writeQuorum": Math.max(...listQuorums(consistency, cluster)),
    "cluster.leaderless.quorumOf": consistency.startsWith("LOCAL") && cluster.regions.length > 0 ? "region" : "all",
  }),
  print: ({ consistency }) => `CONSISTENCY ${consistency}`,
};

const HINTS: SettingGroup<{ hinted_handoff_enabled: boolean }> = {
  label: "Repair",
  formSection: "more",
  settings: {
    hinted_handoff_enabled: {
      description: "Whether a replica gets missed writes later.",
      format: ON_OR_OFF,
      default: true,
      optionPaths: ["cluster.leaderless.hintedHandoff"],
      caveats: [
        {
          text: "Hints can miss writes, so they do not replace repairs.",
          source: "https://cassandra.apache.org/doc/latest/operating/hints.html",
          appliesTo: (value) => value === true,
        },
      ],
    },
  },
  read: ({ cluster }) =>
    hasLeader(cluster) ? undefined : { values: { hinted_handoff_enabled: leaderlessConfigOf(cluster).hintedHandoff } },
  write: (values) => ({ "cluster.leaderless.hintedHandoff": values.hinted_handoff_enabled }),
};

export const CASSANDRA_SETTINGS: SettingTable = {
  groups: [REPLICATION, WRITES, HINTS],
  // A shard stands for one node's token ranges. If every node has all of them, they behave as one.
  countShards: (nodes, replicaCount) => (nodes === replicaCount ? 1 : nodes),
  fixed: [
    {
      name: "max_hint_window",
      value: "3h",
      format: timeWithUnit({ min: 0 }),
      appliesIf: ({ cluster }) => cluster.leaderless?.hintWindow === seconds(3 * 3_600),
    },
    { name: "commitlog_sync", value: "batch" },
  ],
  notSimulated: {
    max_hint_window: "It would stop the hints for a replica that is down for longer, which then needs a repair.",
    commitlog_sync: "With periodic, a power failure could lose the writes of the last ten seconds.",
    phi_convict_threshold: "It would change how soon the other nodes stop asking a silent node.",
  },
};
