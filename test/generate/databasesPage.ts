import { replicaIds } from "../../src/base/ids.ts";
import { DATABASES, linesFor, type SettingLine } from "../../src/data/databases/inDatabases.ts";
import { type Database, LAST_READ } from "../../src/data/databases/wording.ts";
import { type ClusterConfig, DEFAULT_CLUSTER, type ReadPolicy } from "../../src/model/protocol/config.ts";
import { DEFAULT_LEADERLESS } from "../../src/model/protocol/leaderless.ts";
import { wrapped } from "./wrapped.ts";

const ids = replicaIds(5);

/** A cluster in which one copy, two copies, a majority and all copies are different numbers. */
const FIVE: ClusterConfig = {
  ...DEFAULT_CLUSTER,
  replicaCount: 5,
  regions: [
    { name: "near", replicas: ids.slice(0, 3) },
    { name: "far", replicas: ids.slice(3) },
  ],
};

const OWN_REGION: Partial<ClusterConfig> = {
  mode: "leaderless",
  leaderless: { ...DEFAULT_LEADERLESS, quorumOf: "region" },
};

const policies: readonly ReadPolicy[] = ["any", "session", "bounded", "leader", "linearizable"];

function wordsOf({ kind, text, note }: SettingLine): string {
  if (kind === "setting") return note === "" ? `\`${text}\`` : `\`${text}\`. ${note}`;
  return kind === "none" ? `No match. ${text}` : text;
}

/** The rows of a database's table. Settings with the same equivalent share a row. */
function rowsOf(database: Database): readonly string[] {
  const writes = (change: Partial<ClusterConfig>) => wordsOf(linesFor(database, { ...FIVE, ...change }).write);
  const reads = (change: Partial<ClusterConfig>) => wordsOf(linesFor(database, { ...FIVE, ...change }).read);
  const { disk, regions, elections } = linesFor(database, FIVE);
  const all: readonly (readonly [string, string])[] = [
    ["asynchronous", writes({ mode: "asynchronous" })],
    ["quorum, W = 2", writes({ mode: "quorum", writeQuorum: 2 })],
    ["quorum, W = 3", writes({ mode: "quorum", writeQuorum: 3 })],
    ["synchronous", writes({ mode: "synchronous" })],
    ...(disk === undefined ? [] : [["W counts disks", wordsOf(disk)] as const]),
    ...policies.map((readPolicy) => [`reads: ${readPolicy}`, reads({ readPolicy })] as const),
    ["reads: quorum, R = 2", reads({ readPolicy: "quorum", readQuorum: 2 })],
    ["reads: quorum, R = 3", reads({ readPolicy: "quorum", readQuorum: 3 })],
    ["own region, W = 2", writes({ ...OWN_REGION, writeQuorum: 2 })],
    ["own region, R = 2", reads({ ...OWN_REGION, readQuorum: 2 })],
    ...(regions === undefined ? [] : [["regions of 3 and 2", wordsOf(regions)] as const]),
    ...(elections === undefined ? [] : [["elections", wordsOf(elections)] as const]),
  ];
  const answers = [...new Set(all.map(([, words]) => words))];
  return answers.map((answer) => {
    const names = all.filter(([, words]) => words === answer).map(([name]) => name);
    return `| ${names.join("; ")} | ${answer} |`;
  });
}

function sectionOf(database: Database): string {
  const { name, version, traps, sources } = database;
  return `## ${name}

Version ${version}.

${traps.map((trap) => wrapped(`- ${trap}`).replaceAll("\n", "\n  ")).join("\n")}

| here | there |
| --- | --- |
${rowsOf(database).join("\n")}

Sources: ${sources.map(({ title, url }) => `[${title}](${url})`).join(", ")}.
`;
}

const INTRODUCTION = [
  `What mode, W, R, read policy and regions are called in ${DATABASES.length} databases, with five replicas, and what is easily taken for`,
  "more than it is. *Settings*, *These settings in your database* says the same for the cluster that is running.",
  "Where a setting counts one copy less, the leader's own is the other one.",
  "Here W counts copies on disk. Where a database counts them in memory, a row says how to change that, or that nothing does.",
  "A leaderless cluster has no row of its own: its writes are those of *quorum* with the same W, its reads those of",
  "*reads: quorum* with the same R. *Own region* is a leaderless cluster with *Count only the own region* on, in regions of",
  "3 and 2.",
  `The sources were read on ${LAST_READ}; regions are left out where they could not be checked.`,
  "Made from the code by `npx tsx test/generate/writeDatabases.ts > docs/databases.md`; a test compares.",
].join(" ");

/** The text of `docs/databases.md`. */
export function databasesText(): string {
  return `# These settings in your database

${wrapped(INTRODUCTION)}

${DATABASES.map(sectionOf).join("\n")}`;
}
