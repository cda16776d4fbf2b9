// The monitor keeps its figures incrementally. These tests recount them in every frame of random runs, from the trace
// and from the replicas' disks.
import { isDeepStrictEqual } from "node:util";
import { describe, expect, it } from "vitest";
import { nameOf } from "../../../src/base/ids.ts";
import { millis, seconds } from "../../../src/base/units.ts";
import { addObserver } from "../../../src/model/observers/combineObservers.ts";
import { STRIP_LENGTH } from "../../../src/model/observers/replication/visibleLogIndexes.ts";
import { WriteRecorder } from "../../../src/model/observers/writes/writeRecorder.ts";
import type { ClusterEvent } from "../../../src/model/protocol/events/events.ts";
import type { Frame } from "../../../src/model/protocol/frame.ts";
import {
  addFailures,
  countFailures,
  FAILURE_STEPS,
  NO_FAILURES,
  REQUEST_KINDS,
  type RequestEvent,
} from "../../../src/model/protocol/requests/requests.ts";
import { termAt } from "../../../src/model/replica/log.ts";
import { caseCount } from "../../support/cases.ts";
import { randomControllerScenario } from "../../support/controllerFuzzer.ts";
import { randomScenario } from "../../support/everyAction.ts";
import { randomRestoreScenario } from "../../support/outageScenarios.ts";
import { WatchedScenario } from "../../support/watchedScenario.ts";
import { EARLIER_WRITE_OUTLASTS } from "../report/regressionScenarios.ts";

/** A figure's name, its value in the frame, and its recounted value. */
type Figure = readonly [name: string, shown: unknown, recounted: unknown];

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

function recountEvents({ counters, leaderships }: Frame, events: readonly ClusterEvent[]): Figure[] {
  const count = (kind: ClusterEvent["fact"]["kind"]): number => events.filter(({ fact }) => fact.kind === kind).length;
  const rolledBack = events.map(({ fact }) => {
    if (fact.kind === "snapshotInstalled") return fact.undone;
    return fact.kind === "rolledBack" ? fact.to - fact.from + 1 : 0;
  });
  const victories = events.flatMap((event) =>
    event.source === "replica" && event.fact.kind === "becameLeader"
      ? { replicaId: event.replicaId, term: event.fact.term, from: event.at }
      : [],
  );
  const laterLeaderships = leaderships.slice(leaderships.length - victories.length);
  return [
    ["acknowledgements", counters.writesAcknowledged, count("writeAcknowledged")],
    ["redirects", counters.redirects, count("redirected")],
    ["rolled-back entries", counters.entriesRolledBack, sum(rolledBack)],
    ["leaderships", laterLeaderships.map(({ replicaId, term, from }) => ({ replicaId, term, from })), victories],
  ];
}

function recountRequests({ requests, modes, virtualNow }: Frame, trace: readonly RequestEvent[]): Figure[] {
  const figures = REQUEST_KINDS.flatMap((kind): Figure[] => {
    const status = requests[kind];
    const steps = trace.filter((event) => event.kind === kind);
    const list = (...names: RequestEvent["step"][]) => steps.filter(({ step }) => names.includes(step));
    const count = (...names: RequestEvent["step"][]): number => list(...names).length;
    const failed = count("failed", "unknown") - count("succeededLate", "reopened");
    const failuresByClient = Object.values(status.failuresByClient).map(countFailures);
    const unblamedClients = status.failingClients.filter((id) => status.failuresByClient[nameOf(id)] === undefined);
    return [
      [`${kind} started`, status.requests, count("started")],
      [`${kind} attempted`, status.attempts, count("attempted")],
      [`${kind} succeeded`, [status.succeeded, status.succeededLate], [count("succeeded"), count("succeededLate")]],
      [`${kind} failed`, [status.failed, status.skipped], [failed, count("skipped")]],
      [`${kind} open`, status.open, count("started") - count("succeeded", "succeededLate", "skipped") - failed],
      [`${kind} by client`, sum(failuresByClient), failed + count("succeededLate", "skipped")],
      [`${kind} of failing clients that never failed`, unblamedClients, []],
      [`last success of ${kind}`, status.lastSucceededAt, list("succeeded").at(-1)?.at],
    ];
  });
  const { writes, writeOutages } = requests;
  const outageEnds = writeOutages.flatMap(({ from, to = virtualNow }) => [from, to]);
  const failures = Object.values(writes.failuresByClient).reduce(addFailures, NO_FAILURES);
  return [
    ...figures,
    ["outages in order", outageEnds, outageEnds.toSorted((a, b) => a - b)],
    ["acknowledgements by mode", sum(modes.map(({ acknowledged }) => acknowledged)), writes.succeeded],
    ["failures by mode", modes.map((mode) => mode.failures).reduce(addFailures), failures],
  ];
}

/** The totals, the counts by mode and the list of writes are kept separately. */
function recountLosses(frame: Frame, recorder: WriteRecorder): Figure[] {
  const { counters, modes, doomedWrites, pendingLosses, requests } = frame;
  const [lost, failed] = [recorder.listLost(), recorder.listFailed()];
  const countLost = (name: string): number => lost.filter(({ outcome }) => outcome === name).length;
  const listedFailures = FAILURE_STEPS.map((step) => [step, failed.filter(({ outcome }) => outcome === step).length]);
  const stranded = frame.stranded?.count ?? 0;
  const { acknowledgedWritesLost, writesRecovered = 0 } = counters;
  return [
    ["lost by mode", sum(modes.map((mode) => mode.counters.acknowledgedWritesLost)), acknowledgedWritesLost],
    ["doomed by mode", sum(modes.map((mode) => mode.doomedWrites)), doomedWrites],
    ["pending by mode", sum(modes.map((mode) => mode.pendingLosses)), pendingLosses],
    ["stranded by mode", sum(modes.map((mode) => mode.stranded.count)), stranded],
    ["listed as lost", countLost("lost"), acknowledgedWritesLost - writesRecovered],
    ["listed as doomed and stranded", [countLost("doomed"), countLost("stranded")], [doomedWrites, stranded]],
    [
      "listed as failed",
      Object.fromEntries(listedFailures),
      Object.values(requests.writes.failuresByClient).reduce(addFailures, NO_FAILURES),
    ],
  ];
}

function recountLogs({ replicas, stripIndices, config }: Frame, { cluster }: WatchedScenario): Figure[] {
  if (config.cluster.mode === "leaderless") return [];
  const risingIndexes = [...new Set(stripIndices)].toSorted((a, b) => a - b);
  return [
    ["log indexes", [stripIndices, stripIndices.length], [risingIndexes, STRIP_LENGTH]],
    ...cluster.state.replicas.flatMap(({ id, disk }, slot): Figure[] => {
      const { logCells = [], termRanges = [], lag, lagEntries } = replicas[slot] ?? {};
      const endTerms = termRanges.map(({ from, to }) => [termAt(disk, from), termAt(disk, to)]);
      const gaps = termRanges.slice(1).filter(({ from }, index) => from - 1 !== termRanges[index]?.to);
      return [
        [`cells of r${id}`, logCells.map(({ term }) => term), stripIndices.map((index) => termAt(disk, index) ?? 0)],
        [`term ranges of r${id}`, endTerms, termRanges.map(({ term }) => [term, term])],
        [`gaps between the term ranges of r${id}`, gaps, []],
        [`lag of r${id} without missing entries`, lagEntries === 0 ? lag : 0, 0],
      ];
    }),
  ];
}

/** The samples for the charts describe the events of the same frame. */
function recountSamples({ events, writes }: Frame): Figure[] {
  const acknowledged = events.flatMap(({ at, fact }) =>
    fact.kind === "writeAcknowledged" ? [[at, fact.latency]] : [],
  );
  const sampled = writes.flatMap(({ at, latency, outcome }) => (outcome === "acknowledged" ? [[at, latency]] : []));
  return [["write samples", sampled, acknowledged]];
}

const listSeeds = (...everyCommit: number[]): number[] => [
  ...new Set([...everyCommit, ...Array.from({ length: caseCount(20, 0) }, (_, index) => index + 1)]),
];

describe.each([
  { name: "every action", seeds: listSeeds(1, 2, 3), draw: (seed: number) => randomScenario(seed, false) },
  { name: "shards", seeds: listSeeds(1), draw: (seed: number) => randomScenario(seed, true) },
  {
    name: "a controller",
    seeds: listSeeds(1),
    draw: (seed: number) => ({ ...randomControllerScenario(seed, false), until: "8s" }),
  },
  { name: "restores", seeds: listSeeds(1), draw: (seed: number) => randomRestoreScenario(seed, seconds(3)) },
])("the frames of a run with $name", ({ seeds, draw }) => {
  it.each(seeds)("agree with a recount, seed %i", (seed) => {
    const scenario = new WatchedScenario(draw(seed));
    const recorder = new WriteRecorder(scenario.cluster, 0);
    const requests: RequestEvent[] = [];
    addObserver(scenario.cluster.state, { request: (event) => void requests.push(event) });
    const deliveredEvents: ClusterEvent[] = [];
    for (const frame of scenario.playFrames(millis(230))) {
      deliveredEvents.push(...frame.events);
      const figures = [
        ...recountEvents(frame, scenario.events),
        ...recountRequests(frame, requests),
        ...recountLosses(frame, recorder),
        ...recountLogs(frame, scenario),
        ...recountSamples(frame),
      ];
      const wrong = figures.filter(([, shown, recounted]) => !isDeepStrictEqual(shown, recounted));
      expect(wrong, `at ${frame.virtualNow}`).toEqual([]);
    }
    expect(deliveredEvents.map(({ sequence }) => sequence)).toEqual(scenario.events.map(({ sequence }) => sequence));
    expect(requests.length).toBeGreaterThan(100);
  });
});

it("lists a leaderless write that is lost after its item's latest write", () => {
  const actions = [...EARLIER_WRITE_OUTLASTS.actions, { at: "3002ms", do: "wipe", replica: "r3" }];
  const scenario = new WatchedScenario({ ...EARLIER_WRITE_OUTLASTS, actions });
  const recorder = new WriteRecorder(scenario.cluster, 0);
  const lastFrame = [...scenario.playFrames(seconds(1))].at(-1);
  expect(lastFrame?.counters.acknowledgedWritesLost).toBe(2);
  expect(recorder.listLost().map(({ cause }) => cause)).toEqual(["diskLost", "diskLost"]);
});
