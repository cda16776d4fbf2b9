// Renders the part of a database's page that translates Replicascope's settings into the database's own.
import { assertDefined } from "../../src/base/assert.ts";
import { replicaIds } from "../../src/base/ids.ts";
import type { Database } from "../../src/data/databases/databaseEntry.ts";
import { type EquivalentSetting, listSettings } from "../../src/data/databases/equivalentSettings.ts";
import { formatMarkdownTable as formatTable } from "../../src/data/formats/markdown.ts";
import type { ClusterConfig, ReadPolicy } from "../../src/model/protocol/config/config.ts";
import { DEFAULT_CLUSTER } from "../../src/model/protocol/config/defaults.ts";
import { DEFAULT_LEADERLESS } from "../../src/model/protocol/leaderless/leaderless.ts";

const ids = replicaIds(5);

/** With five replicas, quorums of one, two, a majority and all are distinct. */
const FIVE_REPLICAS: ClusterConfig = {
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

/** The index page explains once what a missing row means. */
const OMITTED_ANSWER =
  /^Place the replicas|was found in its documentation\.$|^No equivalent\. One [\w ]+ answers[\w ]*\.$/;

const policies: readonly ReadPolicy[] = ["any", "session", "monotonic", "bounded", "leader", "linearizable"];

function formatSetting({ kind, text, note }: EquivalentSetting): string {
  if (kind === "setting") return note === "" ? `\`${text}\`` : `\`${text}\`. ${note}`;
  return kind === "none" && !text.startsWith("No equivalent") ? `No equivalent. ${text}` : text;
}

/** The rows of a database's table. Settings with the same equivalent share a row. */
function buildRows(database: Database): readonly (readonly string[])[] {
  const translate = (change: Partial<ClusterConfig>) =>
    Object.fromEntries(listSettings(database, { cluster: { ...FIVE_REPLICAS, ...change } }));
  const writes = (change: Partial<ClusterConfig>) =>
    formatSetting(assertDefined(translate(change).Write, "a row for writes"));
  const reads = (change: Partial<ClusterConfig>) =>
    formatSetting(assertDefined(translate(change).Read, "a row for reads"));
  const { "On disk": disk, Regions: regions } = translate({});
  const all: readonly (readonly [string, string])[] = [
    ["asynchronous", writes({ mode: "asynchronous" })],
    ["quorum, W = 2", writes({ mode: "quorum", writeQuorum: 2 })],
    ["quorum, W = 3", writes({ mode: "quorum", writeQuorum: 3 })],
    ["synchronous", writes({ mode: "synchronous" })],
    ...(disk === undefined ? [] : [["writes on disk", formatSetting(disk)] as const]),
    ...policies.map((readPolicy) => [`reads: ${readPolicy}`, reads({ readPolicy })] as const),
    ["reads: quorum, R = 2", reads({ readPolicy: "quorum", readQuorum: 2 })],
    ["reads: quorum, R = 3", reads({ readPolicy: "quorum", readQuorum: 3 })],
    ["local region, W = 2", writes({ ...OWN_REGION, writeQuorum: 2 })],
    ["local region, R = 2", reads({ ...OWN_REGION, readQuorum: 2 })],
    ...(regions === undefined ? [] : [["regions of 3 and 2", formatSetting(regions)] as const]),
  ];
  const answers = [...new Set(all.map(([, words]) => words))].filter((words) => !OMITTED_ANSWER.test(words));
  return answers.map((answer) => {
    const names = all.filter(([, words]) => words === answer).map(([name]) => name);
    return [names.join("; "), answer];
  });
}

/** Keeps a setting's note only in the first row that has it. */
function removeRepeatedNotes(rows: readonly (readonly string[])[]): readonly (readonly string[])[] {
  const notes = rows.map(([, answer = ""]) => /^`[^`]*`(\. .*)$/.exec(answer)?.[1]);
  return rows.map(([names = "", answer = ""], at) => {
    const note = notes[at];
    return [names, note === undefined || notes.indexOf(note) === at ? answer : answer.slice(0, -note.length)];
  });
}

export function renderPitfalls({ traps }: Database): string {
  return ["## Pitfalls", traps.map((trap) => `- ${trap}`).join("\n")].join("\n\n");
}

export function renderEquivalents(database: Database): string {
  const { name, version, sources } = database;
  return [
    "## Equivalent settings",
    `The table makes [these assumptions](README.md#equivalent-settings), and applies to these versions: ${version}.`,
    formatTable(["In Replicascope", `In ${name}`], removeRepeatedNotes(buildRows(database))),
    "## Sources",
    `${sources.map(({ title, url }) => `[${title}](${url})`).join(", ")}.`,
  ].join("\n\n");
}
