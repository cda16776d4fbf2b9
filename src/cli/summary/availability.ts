/** The rows of a summary about availability: what clients experienced, and when a write quorum was missing. */
import { formatCount } from "../../base/formatText.ts";
import type { Report } from "../../model/protocol/report.ts";
import { countUnsuccessful, REQUEST_KINDS, type RequestKind } from "../../model/protocol/requests/requests.ts";
import { countOfNoun, formatQuantity, listAtMost, listWithNoun } from "./quantities.ts";

const { s: seconds, share } = formatQuantity;

/** Most distinct durations that are listed with their shards. */
const MAX_DURATIONS = 4;

export const REQUEST_TERMS = {
  writes: { noun: "write", outage: "longestWriteOutageSeconds" },
  reads: { noun: "read", outage: "longestReadOutageSeconds" },
  searches: { noun: "search", outage: "longestSearchOutageSeconds" },
} as const;

/** The names whose value is above zero; undefined if that is true of all. */
function listAffected<Value>(
  byName: Readonly<Record<string, Value>>,
  count: (value: Value) => number,
): readonly string[] | undefined {
  const names = Object.entries(byName).flatMap(([name, value]) => (count(value) > 0 ? name : []));
  return names.length === Object.keys(byName).length ? undefined : names;
}

function describeFailures({ clients, shards = {} }: Report, kind: RequestKind): string {
  const { noun, outage } = REQUEST_TERMS[kind];
  const failed = `${formatCount(countUnsuccessful(clients[kind]))} of ${countOfNoun(clients[kind].requests, noun, kind)}`;
  const affectedClients = listAffected(clients.byClient, (client) => countUnsuccessful(client[kind]));
  const affectedShards = listAffected(shards, (shard) => countUnsuccessful(shard.clients[kind]));
  const clientsText = affectedClients === undefined ? "" : ` for ${listAtMost(affectedClients)}`;
  const shardsText = affectedShards === undefined ? "" : ` in ${listWithNoun("shard", affectedShards)}`;
  return `${failed} did not succeed${clientsText}${shardsText}. The longest ${noun} outage was ${seconds(clients[outage])}.`;
}

function describeRequests(report: Report, kind: RequestKind): readonly string[] {
  const { [kind]: counts, [REQUEST_TERMS[kind].outage]: longest } = report.clients;
  if (counts.requests === 0) return kind === "writes" ? ["No client tried to write."] : [];
  if (countUnsuccessful(counts) > 0) return [describeFailures(report, kind)];
  const reply = kind === "writes" ? "an acknowledgement" : "an answer";
  return [`No ${REQUEST_TERMS[kind].noun} failed. Clients went without ${reply} for up to ${seconds(longest)}.`];
}

export function describeAvailability(report: Report): readonly string[] {
  const lines = REQUEST_KINDS.flatMap((kind) => describeRequests(report, kind));
  const partial = report.answers?.partial ?? 0;
  return partial === 0
    ? lines
    : [...lines, `${countOfNoun(partial, "answer")} lacked the results of at least one shard.`];
}

function describeStoppedShards({ exposure, controller }: Report): readonly string[] {
  if (exposure === undefined) return [];
  const { stoppedShardNames, stoppedAtEnd } = exposure;
  const recoveredShards = stoppedShardNames.filter((name) => !stoppedAtEnd.includes(name));
  const describe = (names: readonly string[], outcome: string): readonly string[] =>
    names.length === 0 ? [] : [`${listWithNoun("Shard", names)} ${outcome}.`];
  // With a controller, a shard can also stop while all its replicas are up.
  if (controller !== undefined) {
    return [
      ...describe(stoppedAtEnd, "STOPPED accepting writes and had not recovered by the end"),
      ...describe(recoveredShards, "stopped accepting writes temporarily, and then recovered"),
    ];
  }
  return [
    ...describe(
      stoppedAtEnd,
      "STOPPED and had not recovered by the end, after too few replicas were left to accept writes",
    ),
    ...describe(recoveredShards, "stopped temporarily, with too few replicas to accept writes, and then recovered"),
  ];
}

export function describeWriteQuorum(report: Report, startsWithElection: boolean): readonly string[] {
  const { shards, unavailableSeconds, virtualSeconds } = report;
  const stoppedTexts = describeStoppedShards(report);
  if (unavailableSeconds === 0) return stoppedTexts;
  const election = startsWithElection ? ", including the first election" : "";
  if (shards === undefined) {
    const part = share(unavailableSeconds / virtualSeconds);
    return [`Missing for ${seconds(unavailableSeconds)} (${part} of the run)${election}.`];
  }
  const byDuration = new Map<string, readonly string[]>();
  const longestFirst = Object.entries(shards).toSorted(([, a], [, b]) => b.unavailableSeconds - a.unavailableSeconds);
  for (const [name, { unavailableSeconds: outage }] of longestFirst) {
    if (outage > 0) byDuration.set(seconds(outage), [...(byDuration.get(seconds(outage)) ?? []), name]);
  }
  const outages = [...byDuration].map(([time, names]) => `${time} in ${listWithNoun("shard", names.toSorted())}`);
  const otherShardCount = [...byDuration.values()].slice(MAX_DURATIONS).flat().length;
  const othersText = otherShardCount === 0 ? [] : [`less in ${countOfNoun(otherShardCount, "other shard")}`];
  const durations = [...outages.slice(0, MAX_DURATIONS), ...othersText].join("; ");
  return [...stoppedTexts, `Missing for ${durations}${election}.`];
}
