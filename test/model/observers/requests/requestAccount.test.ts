// What frames and comparisons read from the account of client requests.
import { expect, it } from "vitest";
import { clientId } from "../../../../src/base/ids.ts";
import { seconds, toSeconds } from "../../../../src/base/units.ts";
import { datasetByName } from "../../../../src/data/datasets/dataset.ts";
import type { Run } from "../../../../src/model/cluster/run.ts";
import { copyRun } from "../../../../src/model/history/copyRun.ts";
import { replay } from "../../../../src/model/history/replay.ts";
import { buildCounts } from "../../../../src/model/observers/buildFrame.ts";
import { RunMeter } from "../../../../src/model/observers/comparisonMeter.ts";
import { monitorOf } from "../../../../src/model/observers/monitor.ts";
import { addOutageSpan, toWriteOutage } from "../../../../src/model/observers/requests/outageHistory.ts";
import { createRequestAccount, recordRequestEvent } from "../../../../src/model/observers/requests/requestAccount.ts";
import { computeLosses } from "../../../../src/model/observers/writes/lostWrites.ts";
import { DEFAULT_WORKLOAD } from "../../../../src/model/protocol/config/defaults.ts";
import { MAX_WRITE_OUTAGES } from "../../../../src/model/protocol/requests/requests.ts";
import { compileTestScenario } from "../../../cli/scenarioHelpers.ts";

const dataset = datasetByName("products");

function runTo(file: object, time: number, from?: Run): Run {
  const { config, commands } = compileTestScenario({
    format: "replicascope-scenario",
    version: 1,
    until: "100s",
    ...file,
  });
  return replay({ config, commands }, dataset, seconds(time), from);
}

const requestsOf = ({ state }: Run) => buildCounts(state, computeLosses(state, monitorOf(state))).requests;
const outagesOf = (run: Run) =>
  requestsOf(run).writeOutages.map(({ from, to, clients }) => [
    Math.round(toSeconds(from)),
    to && Math.round(toSeconds(to)),
    clients.length,
  ]);

const blocked = {
  cluster: { mode: "sync", leader: "r1" },
  workload: { writesPerSecond: 12 },
  actions: [{ at: "2s", do: "crash", replica: "r3", for: "8s" }],
};

it("shows an outage before the first timeout, and failing clients from then until they succeed", () => {
  const states = [1.9, 3, 6, 12].map((time) => runTo(blocked, time));
  expect(states.map(outagesOf)).toEqual([[], [[2, undefined, 3]], [[2, undefined, 3]], [[2, 10, 3]]]);
  expect(states.map((run) => requestsOf(run).writes.failingClients.length)).toEqual([0, 0, 3, 0]);
});

it("joins the failures of a steady workload into one outage, which ends with the workload", () => {
  const file = {
    workload: { writesPerSecond: 12, clientTimeout: "100ms" },
    cluster: { leader: "r1" },
    actions: [
      { at: "2s", do: "partition", groups: [["c2"]] },
      { at: "6s", do: "setRates", writesPerSecond: 0 },
    ],
  };
  expect(requestsOf(runTo(file, 5.1)).writes.failingClients).toEqual([clientId(2)]);
  const stopped = runTo(file, 6.5);
  expect(outagesOf(stopped)).toEqual([[2, 6, 1]]);
  expect(requestsOf(stopped).writes.failingClients).toEqual([]);
});

it("shows no recovery between the rare failures of different clients", () => {
  const file = { ...blocked, workload: { writesPerSecond: 1 / 3, clientTimeout: "1s" } };
  expect(outagesOf(runTo(file, 8))).toEqual([[3, 7, 2]]);
  const later = { ...file, actions: [{ at: "10s", do: "crash", replica: "r3" }] };
  expect(outagesOf(runTo(later, 15.4))).toEqual([[12, undefined, 1]]);
});

it("stops naming a client that can write again while another client's outage goes on", () => {
  const file = {
    cluster: { mode: "leaderless", replicas: 5 },
    workload: { writesPerSecond: 6 },
    actions: [
      {
        at: "2s",
        do: "partition",
        groups: [
          ["r1", "r2", "c2"],
          ["r3", "r4", "r5", "c1", "c3"],
        ],
      },
    ],
  };
  const named = [7, 8, 9, 16].map((time) => requestsOf(runTo(file, time)).writeOutages.at(-1)?.clients);
  expect(named).toEqual([[1, 2], [2], [2], [2]].map((clients) => clients.map(clientId)));
});

it.each([
  ["a rise in latency", "sync", { do: "distance", replica: "r3", extra: "150ms" }, true],
  ["a short failover", "quorum", { do: "crash", replica: "r1" }, undefined],
  ["a short pause of a synchronous follower", "sync", { do: "pause", replica: "r3", for: "600ms" }, undefined],
])("tells slow writes from an outage after %s, although no write fails", (_, mode, action, isSlow) => {
  const workload = { writesPerSecond: 30, clientTimeout: "5s" };
  const requests = requestsOf(
    runTo({ cluster: { mode, leader: "r1" }, workload, actions: [{ at: "2s", ...action }] }, 4),
  );
  expect(requests.writes.failed).toBe(0);
  expect(new Set(requests.writeOutages.map((outage) => outage.isSlow))).toEqual(new Set([isSlow]));
});

it("shows an outage when a switch of mode makes writes wait for a dead follower", () => {
  const actions = [
    { at: "1s", do: "crash", replica: "r3" },
    { at: "2s", do: "setMode", mode: "sync" },
  ];
  const { writeOutages } = requestsOf(
    runTo({ cluster: { leader: "r1" }, workload: { writesPerSecond: 30 }, actions }, 3),
  );
  expect(writeOutages.map(({ isSlow }) => isSlow)).toEqual([undefined]);
});

it("shows no outage in a cluster that is merely slow", () => {
  const run = runTo(
    {
      cluster: { leader: "r1", fsyncTime: "100ms", electionTimeout: ["2s", "3s"] },
      network: { latency: { constant: "100ms" } },
    },
    10,
  );
  expect(requestsOf(run).writes.succeeded).toBeGreaterThan(40);
  expect(outagesOf(run)).toEqual([]);
});

it("continues in a copy of the run without touching the original", () => {
  const original = runTo(blocked, 5);
  expect(requestsOf(runTo(blocked, 12, copyRun(original, dataset)))).toEqual(requestsOf(runTo(blocked, 12)));
  expect(requestsOf(original)).toEqual(requestsOf(runTo(blocked, 5)));
});

it("remembers only open requests, and a bounded number of outages", () => {
  const run = runTo({ ...blocked, actions: [{ at: "1s", do: "crash", replica: "r3" }] }, 30);
  expect(monitorOf(run.state).openRequests.size).toBe(
    run.state.clients.flatMap(({ openOperations }) => openOperations).length,
  );
  const history = { spans: [], omittedCount: 0 };
  for (let at = 0; at < MAX_WRITE_OUTAGES + 7; at += 1)
    addOutageSpan(history, { from: seconds(at), to: seconds(at + 0.5), isOngoing: false, waits: [] });
  expect([history.spans.length, history.omittedCount]).toEqual([MAX_WRITE_OUTAGES, 7]);
});

it("measures a comparison's span from its start, with the earlier writes that end in it", () => {
  const run = runTo(blocked, 7);
  const before = run.state.counters.writesAcknowledged;
  const meter = new RunMeter(run, seconds(1));
  runTo(blocked, 12, run);
  const { clients, acknowledged, unknown } = meter.measures();
  expect(clients.longestWriteOutageSeconds).toBeCloseTo(3, 0);
  expect(acknowledged).toBe(run.state.counters.writesAcknowledged - before);
  expect(clients.writes).toMatchObject({ requests: acknowledged + clients.writes.open, failed: 0 });
  expect(unknown).toBe(0);
});

it("follows the user's search through a retry", () => {
  const file = {
    cluster: { leader: "r2" },
    workload: { clientTimeout: "1s", embedding: "letters", retries: 1, retryBackoff: "500ms", askAgainAfter: "0s" },
    actions: [
      { at: "500ms", do: "pause", replica: "r1", for: "1600ms" },
      { at: "1s", do: "search", text: "lamp" },
    ],
  };
  const searchAt = (time: number) => monitorOf(runTo(file, time).state).searches[0];
  expect(searchAt(2.4)?.outcome).toBe("pending");
  expect(searchAt(3)?.outcome).toBe("answered");
  expect(searchAt(3)?.latency).toBeGreaterThan(seconds(1.5));
});

it("names a client even if an outage consists only of skipped writes", () => {
  const account = createRequestAccount(DEFAULT_WORKLOAD);
  for (const ordinal of [1, 2]) {
    const at = seconds(ordinal);
    for (const step of ["started", "skipped"] as const)
      recordRequestEvent(
        account,
        { at, step, client: clientId(ordinal), kind: "writes", startedAt: at },
        DEFAULT_WORKLOAD,
      );
  }
  expect(account.writeOutages.spans.map(toWriteOutage)).toEqual([
    { from: seconds(1), to: seconds(2), clients: [clientId(2)] },
  ]);
});
