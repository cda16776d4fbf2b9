// A slow reference for `clients`. It reads only the lines of a trace, lists every request, and then counts.
import { assertDefined } from "../../../src/base/assert.ts";
import type { WorkloadConfig } from "../../../src/model/protocol/config/config.ts";

type Kind = "writes" | "reads" | "searches";
type Rates = Pick<WorkloadConfig, `${Kind}PerSecond`>;

export interface Line {
  at: number;
  sequence: number;
  kind: string;
  replica: string;
  shard?: string;
  retryOf?: number;
  willRetry?: number[];
  askedAt?: number;
  outcome?: string;
  from?: string;
  flight?: number;
  message?: { kind: string; requestId: number; question?: string; answer?: string };
  fact?: { kind: string; requestId: number; what?: string; command?: { rates?: Rates } };
}

interface Request {
  client: string;
  shard: string | undefined;
  kind: Kind;
  outcome: "succeeded" | "succeededLate" | "failed" | "skipped" | "open";
  attempts: number;
  /** The times in which the client waited. Only a write that the user repeats has more than one. */
  waits: { start: Line; end?: Line; isSuccess?: boolean }[];
}

const KINDS: Record<string, Kind> = { write: "writes", get: "reads", read: "reads", search: "searches" };

function close(request: Request, outcome: Request["outcome"], end: Line) {
  request.outcome = outcome;
  Object.assign(request.waits.at(-1) ?? {}, { end, isSuccess: outcome === "succeeded" });
}

/** The requests of a cluster or of one shard. */
function listRequests(trace: readonly Line[]): Request[] {
  const byId = new Map<number | undefined, Request>();
  let step = assertDefined(trace[0], "a line");
  const findOrStart = (id: number, what = "write") => {
    const request = byId.get(step.retryOf ?? id) ?? {
      ...{ client: step.replica, shard: step.shard, kind: assertDefined(KINDS[what], "a kind") },
      ...{ outcome: "open" as const, attempts: 0, waits: [{ start: step }] },
    };
    byId.set(id, request);
    return request;
  };
  const refused = new Set();
  const flights = new Set();
  for (const line of trace) {
    const { kind, message, fact } = line;
    const known = byId.get(fact?.requestId);
    if (!["send", "drop", "fact"].includes(kind)) step = line;
    if (kind === "deliver" && /notLeader|refused|logFull/.test(message?.answer ?? "")) refused.add(message?.requestId);
    if (kind !== "deliver" && message?.kind.endsWith("Request") && line.from?.startsWith("c")) {
      // A message can have several lines, if the network drops or duplicates it.
      const keys = [line.flight, `${step.sequence} ${message.requestId}`];
      const isKnown = keys.some((key) => flights.has(key));
      for (const key of keys) flights.add(key);
      if (isKnown) continue;
      const request = findOrStart(message.requestId, message.question);
      if (step.kind === "retry")
        Object.assign(request, { outcome: "open", waits: [...request.waits, { start: step }] });
      if (!refused.delete(message.requestId) || step.kind === "retry") request.attempts += 1;
    }
    if (fact?.kind === "skipped")
      close(findOrStart(fact.requestId, fact.what), step.retryOf ? "failed" : "skipped", line);
    if (fact === undefined || known === undefined || step.willRetry?.includes(fact.requestId)) continue;
    if (fact.kind === "writeAcknowledged" && known.outcome === "failed") known.outcome = "succeededLate";
    else if (fact.kind === "writeAcknowledged" || fact.kind === "answered") close(known, "succeeded", line);
    else if (["writeUnknown", "writeFailed", "unanswered"].includes(fact.kind)) close(known, "failed", line);
  }
  return [...new Set(byId.values())];
}

/** Joins the shards' parts of each search. The scenarios must not have two searches of one client at one instant. */
function mergeSearches(parts: readonly Request[], trace: readonly Line[]): Request[] {
  const merged = trace.filter(({ kind }) => kind === "merged");
  const searches = new Map<string, Request>();
  for (const { client, attempts, waits } of parts) {
    const { start } = assertDefined(waits[0], "a wait");
    const key = `${client} ${start.at}`;
    const search = searches.get(key) ?? {
      client,
      shard: undefined,
      kind: "searches",
      outcome: "open",
      attempts: 0,
      waits: [{ start }],
    };
    searches.set(key, search);
    search.attempts += attempts;
    const end = merged.find(({ replica, askedAt }) => replica === client && askedAt === start.at);
    if (end)
      close(search, end.outcome === "none" ? "failed" : end.outcome === "skipped" ? "skipped" : "succeeded", end);
  }
  return [...searches.values()];
}

/** How long a client keeps waiting after a success that leaves its newest request open, until it sends another. */
function measureLeftOver(requests: readonly Request[], { at, sequence }: Line, until: number) {
  const waits = requests.flatMap((request) =>
    request.waits.map((wait) => ({ ...wait, firstAt: request.waits[0]?.start.at ?? 0 })),
  );
  const sent = waits.filter(({ start }) => start.sequence < sequence);
  const open = sent.filter(({ end }) => end === undefined || end.sequence > sequence);
  const newest = Math.max(...sent.map(({ firstAt }) => firstAt));
  if (!open.some(({ firstAt }) => firstAt === newest)) return 0;
  const next = waits
    .flatMap(({ start, end, isSuccess }) => (isSuccess && end ? [start, end] : [start]))
    .filter((line) => line.sequence > sequence);
  return Math.min(Math.max(...open.map(({ end }) => end?.at ?? until)), ...next.map((line) => line.at)) - at;
}

/** Tries every request of one client, shard and kind as the start of the longest outage. */
function measureOutage(requests: readonly Request[], until: number, wasRunning: (from: number, to: number) => boolean) {
  const waits = requests.flatMap((request) => request.waits).sort((a, b) => a.start.sequence - b.start.sequence);
  const ends = (isSuccess: boolean) => waits.flatMap((wait) => (wait.isSuccess === isSuccess ? (wait.end ?? []) : []));
  const [successes, failures] = [ends(true).sort((a, b) => a.sequence - b.sequence), ends(false)];
  let busyUntil = 0;
  const pauses = [...waits, { start: { at: until, sequence: Number.MAX_VALUE }, end: undefined }].flatMap(
    ({ start, end }) => {
      const from = busyUntil;
      busyUntil = Math.max(busyUntil, end?.at ?? until);
      return from < start.at ? { from, to: start } : [];
    },
  );
  const lengths = waits.map(({ start }) => {
    const end = successes.find(({ sequence }) => sequence > start.sequence) ?? {
      at: until,
      sequence: Number.MAX_VALUE,
    };
    const idle = pauses.filter(({ from, to }) => {
      if (from < start.at || to.at > end.at) return false;
      return !(
        wasRunning(from, to.at) && failures.some(({ sequence }) => sequence > to.sequence && sequence < end.sequence)
      );
    });
    return end.at - start.at - idle.reduce((sum, { from, to }) => sum + to.at - from, 0);
  });
  return (
    Math.round(
      Math.max(0, ...lengths, ...successes.map((success) => measureLeftOver(requests, success, until))) / 1_000,
    ) / 1_000
  );
}

/** The `clients` of a report. For the report of one shard, pass only that shard's lines. */
export function recountClients(trace: readonly Line[], workload: WorkloadConfig, until: number) {
  const shards = [...new Set(trace.filter(({ kind }) => kind === "fact").map(({ shard }) => shard))];
  const parts = shards.flatMap((name) => listRequests(trace.filter(({ shard }) => shard === name)));
  const isSearch = ({ kind }: Request) => kind === "searches";
  const all =
    shards.length === 1
      ? parts
      : [...parts.filter((one) => !isSearch(one)), ...mergeSearches(parts.filter(isSearch), trace)];
  const changes = trace.flatMap(({ at, fact }) =>
    fact?.kind === "commandDone" && fact.command?.rates ? { at, ...fact.command.rates } : [],
  );
  const wasRunning = (kind: Kind) => (from: number, to: number) =>
    [changes.findLast(({ at }) => at <= from) ?? workload, ...changes.filter(({ at }) => at > from && at <= to)].every(
      (rates) => rates[`${kind}PerSecond`] > 0,
    );
  const recount = (clients: readonly string[]) => {
    const select = (kind: Kind) => all.filter((one) => one.kind === kind && clients.includes(one.client));
    const count = (kind: Kind) => {
      const counts = { requests: 0, attempts: 0, succeeded: 0, succeededLate: 0, failed: 0, skipped: 0, open: 0 };
      for (const { outcome, attempts } of select(kind)) {
        counts.requests += 1;
        counts.attempts += attempts;
        counts[outcome] += 1;
      }
      return counts;
    };
    const outage = (kind: Kind) => {
      const streams = clients.flatMap((client) =>
        [...new Set([undefined, ...shards])].map((shard) =>
          select(kind).filter((one) => one.client === client && one.shard === shard),
        ),
      );
      return Math.max(...streams.map((stream) => measureOutage(stream, until, wasRunning(kind))));
    };
    return {
      ...{ writes: count("writes"), reads: count("reads"), searches: count("searches") },
      longestWriteOutageSeconds: outage("writes"),
      longestReadOutageSeconds: outage("reads"),
      longestSearchOutageSeconds: outage("searches"),
    };
  };
  const names = Array.from({ length: workload.clients }, (_, slot) => `c${slot + 1}`);
  return { ...recount(names), byClient: Object.fromEntries(names.map((name) => [name, recount([name])])) };
}
