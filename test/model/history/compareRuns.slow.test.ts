// Each compared run is identical to a direct replay of its inputs, and its metrics match the CLI report. Commands on
// the leader target each run's own leader.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { replicaId } from "../../../src/base/ids.ts";
import { type Micros, micros, seconds } from "../../../src/base/units.ts";
import { runScenario } from "../../../src/cli/headless.ts";
import { datasetByName } from "../../../src/data/datasets/dataset.ts";
import { markAllScripted } from "../../../src/data/scenarios/actions/scriptedCommands.ts";
import { runToScenario } from "../../../src/data/scenarios/exportScenario.ts";
import { checkScenario } from "../../../src/data/scenarios/scenario.ts";
import { RunComparer } from "../../../src/model/history/compareRuns.ts";
import { replay } from "../../../src/model/history/replay.ts";
import { combineObservers } from "../../../src/model/observers/combineObservers.ts";
import { monitorOf } from "../../../src/model/observers/monitor.ts";
import type { TimedCommand } from "../../../src/model/protocol/commands.ts";
import {
  type ComparedRun,
  type ComparisonRequest,
  comparedSettingsOf,
  settingsForEveryMode,
} from "../../../src/model/protocol/comparison.ts";
import { kindOfCluster } from "../../../src/model/protocol/config/config.ts";
import { DEFAULT_CLUSTER, DEFAULT_WORKLOAD, defaultRun } from "../../../src/model/protocol/config/defaults.ts";
import type { Frame } from "../../../src/model/protocol/frame.ts";
import { DEFAULT_LEADERLESS } from "../../../src/model/protocol/leaderless/leaderless.ts";
import type { RunInputs } from "../../../src/model/protocol/session.ts";
import { convertRunToMode } from "../../../src/view/store/leaderless/modeConversion.ts";
import { caseCount } from "../../support/cases.ts";
import { chaosCommands } from "../../support/chaos.ts";

// Colour vectors have only three dimensions, which keeps searches cheap.
const dataset = datasetByName("colours");
/** Each mode with a leader, and the rest of the settings as they are. */
const EVERY_MODE = {
  kind: "settings",
  columns: settingsForEveryMode(DEFAULT_CLUSTER).filter((column) => kindOfCluster(column) === "led"),
} as const;
const AT_REST = { isPlaying: false, rate: 1 };

function inputsOf(commands: readonly TimedCommand[], seed = 47): RunInputs {
  const config = defaultRun(seed);
  return {
    config: {
      ...config,
      workload: { ...DEFAULT_WORKLOAD, dataset: "colours", writesPerSecond: 20, readsPerSecond: caseCount(20, 4) },
    },
    commands,
  };
}

function computed(order: ComparisonRequest): RunComparer {
  const comparer = new RunComparer(order, datasetByName);
  comparer.advance();
  return comparer;
}

function compared(order: ComparisonRequest): readonly ComparedRun[] {
  return assertDefined(computed(order).result, "the result");
}

/** The frame of each run at time `at`. */
function picturesOf(comparer: RunComparer, at: Micros): readonly Frame[] {
  return comparer.pictures(at, AT_REST).map((frame) => assertDefined(frame, "a picture of a computed run"));
}

function named(runs: readonly ComparedRun[], name: string): ComparedRun {
  return assertDefined(
    runs.find((run) => run.name === name),
    name,
  );
}

/** The leader and all clients are partitioned from the followers. The leader then crashes and restarts. */
const darkSite: readonly TimedCommand[] = [
  {
    at: seconds(6),
    command: {
      kind: "partition",
      groups: [
        [replicaId(1), ...clients()],
        [replicaId(2), replicaId(3)],
      ],
    },
  },
  { at: seconds(8), command: { kind: "crash", replicaId: replicaId(1) } },
  { at: seconds(8), command: { kind: "heal" } },
  { at: seconds(15), command: { kind: "restart", replicaId: replicaId(1) } },
];

function clients() {
  return replay(inputsOf([]), dataset, micros(1)).state.clients.map(({ id }) => id);
}

describe("a comparison after a membership change", () => {
  const joins = [2, 6].map((at): TimedCommand => ({ at: seconds(at), command: { kind: "addReplica" } }));
  const columns = [2, 3, 5].map((writeQuorum) => ({
    ...comparedSettingsOf(DEFAULT_CLUSTER),
    mode: "quorum" as const,
    writeQuorum,
  }));

  it("counts the W of each column among the current voters", () => {
    const span = { from: seconds(12), to: seconds(13) };
    const runs = compared({ kind: "settings", columns, inputs: inputsOf(joins), since: "here", ...span });
    expect(runs.map(({ settings, voterCount }) => `${settings.writeQuorum} of ${voterCount}`)).toEqual([
      "2 of 5",
      "3 of 5",
      "5 of 5",
    ]);
  });
});

describe("modes compared from the playhead", () => {
  const span = { from: seconds(5.5), to: seconds(caseCount(25, 17)) };
  const order = { ...EVERY_MODE, inputs: inputsOf(darkSite), since: "here", ...span } as const;
  const comparer = computed(order);
  const runs = assertDefined(comparer.result, "the result");

  it("match direct replays that switch mode at the playhead", () => {
    expect(runs.map(({ name }) => name)).toEqual(["asynchronous", "quorum", "synchronous"]);
    for (const { name, inputs, runHash } of runs) {
      expect(inputs.commands[0]).toEqual({ at: span.from, command: { kind: "setMode", mode: name } });
      expect(replay(inputs, dataset, span.to).hash()).toBe(runHash);
    }
    expect(new Set(runs.map(({ runHash }) => runHash)).size).toBe(3);
  });

  it("keep the script, except for steps that set the mode", () => {
    const script = markAllScripted(inputsOf(darkSite)).commands;
    const mode = { kind: "setMode", mode: "quorum" } as const;
    const choices = [mode, { kind: "leftOut", step: mode } as const];
    const steps = choices.map((command) => ({ at: seconds(7), command, script: true as const }));
    const commands = [...script, ...steps].sort((a, b) => a.at - b.at);
    for (const run of compared({ ...order, inputs: inputsOf(commands), to: seconds(16) })) {
      const [choice, ...behind] = run.inputs.commands;
      expect(choice).not.toHaveProperty("script");
      expect(behind.map(({ at, script: mark }) => [at, mark])).toEqual(script.map(({ at }) => [at, true]));
    }
  });

  it("show that asynchronous loses writes and synchronous is unavailable longest", () => {
    const [asynchronous, quorum, synchronous] = runs.map(({ measures }) => measures);
    expect(asynchronous?.lost).toBeGreaterThan(20);
    expect(quorum?.lost).toBe(0);
    expect(synchronous?.lost).toBe(0);
    expect(quorum?.writeP50).toBeGreaterThan(asynchronous?.writeP50 ?? Number.NaN);
    expect(synchronous?.writeP50).toBeGreaterThan(quorum?.writeP50 ?? Number.NaN);
    // No write can reach three replicas between the partition and the restart.
    expect(synchronous?.unavailableTime).toBeGreaterThanOrEqual(seconds(9));
    expect(synchronous?.unavailableTime).toBeLessThan(seconds(9.1));
    expect(quorum?.unavailableTime).toBeLessThan(seconds(3));
    expect(asynchronous?.unavailableTime).toBeLessThan(seconds(1));
  });

  it("count only what happens after the playhead", () => {
    for (const { inputs, measures } of runs) {
      const [start, end] = [micros(span.from - 1), span.to].map((at) => replay(inputs, dataset, at).state);
      const [before, behind] = [assertDefined(start, "the beginning"), assertDefined(end, "the end")];
      expect(measures.acknowledged).toBe(behind.counters.writesAcknowledged - before.counters.writesAcknowledged);
      expect(measures.lost).toBe(monitorOf(behind).lostWrites - monitorOf(before).lostWrites);
    }
  });

  it("count every write once, however late its acknowledgement came", () => {
    const late = runs.map(({ inputs, measures }) => {
      const run = replay(inputs, dataset, micros(span.from - 1));
      const told: Record<string, Set<number>> = {};
      run.state.observer = combineObservers([
        {
          fact: ({ fact }) => {
            if (!("requestId" in fact) || fact.requestId === undefined) return;
            told[fact.kind] ??= new Set();
            told[fact.kind]?.add(fact.requestId);
          },
        },
      ]);
      replay(inputs, dataset, span.to, run);
      const { writeAcknowledged = new Set(), writeUnknown = new Set(), writeFailed = new Set() } = told;
      const all = new Set([...writeAcknowledged, ...writeUnknown, ...writeFailed]);
      expect(measures.acknowledged + measures.unknown + measures.failed).toBe(all.size);
      return [...writeUnknown].filter((requestId) => writeAcknowledged.has(requestId)).length;
    });
    // Synchronous acknowledges when the third replica is back: by then clients have given up.
    expect(late[2]).toBeGreaterThan(10);
  });

  it("give series that end in the table's numbers, with at most a few hundred points", () => {
    for (const { points, measures } of runs) {
      expect(points[0]).toMatchObject({ at: span.from, acknowledged: 0, lost: 0 });
      expect(points.at(-1)).toMatchObject({
        at: span.to,
        acknowledged: measures.acknowledged,
        lost: measures.lost,
        stale: measures.stale,
      });
      expect(Math.min(...points.map(({ recall }) => recall ?? 1))).toBe(measures.leastRecall);
      expect(points.length).toBeLessThanOrEqual(242);
      expect(points.every(({ at }, position) => position === 0 || at > (points[position - 1]?.at ?? 0))).toBe(true);
    }
    const slowest = Math.max(...named(runs, "quorum").points.map(({ writeMs }) => writeMs ?? 0));
    expect(slowest).toBeGreaterThanOrEqual(named(runs, "quorum").measures.writeP99 ?? Number.NaN);
  });

  it("can be looked at at any time, forward and back", () => {
    for (const at of [seconds(9.2), seconds(6.1), seconds(6.15)].slice(0, caseCount(3, 2))) {
      const frames = picturesOf(comparer, at);
      const straight = runs.map(({ inputs }) => replay(inputs, dataset, at));
      expect(frames.map(({ runHash }) => runHash)).toEqual(straight.map((run) => run.hash()));
      expect(frames.every(({ virtualNow }) => virtualNow === at)).toBe(true);
    }
  });

  it("begin with what was chosen there", () => {
    const frames = picturesOf(comparer, span.from);
    expect(frames.map(({ config }) => config.cluster.mode)).toEqual(runs.map(({ name }) => name));
  });

  it("give the same result in slices and report progress", () => {
    const other = new RunComparer(order, datasetByName);
    const shares: number[] = [];
    while (!other.advance(() => true)) shares.push(other.fractionDone);
    expect(other.result).toEqual(runs);
    expect(shares.length).toBeGreaterThan(20);
    expect(shares.every((share, position) => share >= (shares[position - 1] ?? 0) && share < 1)).toBe(true);
    expect(other.fractionDone).toBe(1);
  });
});

describe("changed columns", () => {
  const order = { ...EVERY_MODE, inputs: inputsOf(darkSite), from: seconds(5.5), to: seconds(12) } as const;
  const columns = EVERY_MODE.columns.map((column) =>
    column.mode === "quorum" ? { ...column, writeQuorum: 1 } : column,
  );

  it.each((["here", "beginning"] as const).slice(0, caseCount(2, 1)))(
    "are computed alone; the others stay as they are, from %s",
    (since) => {
      const comparer = computed({ ...order, since });
      const before = assertDefined(comparer.result, "the result");
      const known = comparer.choose(columns);
      // Unchanged columns keep their result objects. The changed one has no result yet.
      expect(known[0]).toBe(before[0]);
      expect(known[1]).toBeUndefined();
      expect(known[2]).toBe(before[2]);
      expect(comparer.result).toBeUndefined();
      expect(comparer.pictures(seconds(7), AT_REST).map((frame) => frame !== undefined)).toEqual([true, false, true]);
      expect(comparer.fractionDone).toBe(0);
      const shares: number[] = [];
      while (!comparer.advance(() => true)) shares.push(comparer.fractionDone);
      expect(shares.every((share, position) => share >= (shares[position - 1] ?? 0) && share < 1)).toBe(true);
      const now = assertDefined(comparer.result, "the result");
      expect([now[0] === before[0], now[2] === before[2]]).toEqual([true, true]);
      expect(now).toEqual(compared({ ...order, since, columns }));
      // Removing or reordering columns recomputes nothing.
      comparer.choose(columns.slice(1).reverse());
      expect(comparer.result).toEqual([now[2], now[1]]);
      expect(comparer.fractionDone).toBe(1);
    },
  );
});

describe("the modes from the beginning", () => {
  const until = seconds(caseCount(20, 16));
  const setMode = { at: seconds(7), command: { kind: "setMode", mode: "asynchronous" } } as const;
  const runs = compared({
    ...EVERY_MODE,
    inputs: inputsOf([...darkSite, setMode]),
    since: "beginning",
    from: micros(0),
    to: until,
  });

  it("match the CLI report for the same inputs", () => {
    for (const { inputs, measures, runHash } of runs) {
      const { config, commands } = inputs;
      const { report } = runScenario({
        title: "",
        about: "",
        config,
        commands,
        until,
        expect: [],
        view: { at: micros(0), speed: 1 },
      });
      expect(report.runHash).toBe(runHash);
      expect(measures).toMatchObject({
        writeP50: report.latencyMs.write.p50,
        writeP99: report.latencyMs.write.p99,
        clientWriteP50: report.latencyMs.client.write.p50,
        clientWriteP99: report.latencyMs.client.write.p99,
        stale: report.reads.stale,
        recall: report.recallAtK.mean,
        leastRecall: report.recallAtK.least,
        answers: report.reads.served,
        lost: report.writes.lost,
        acknowledged: report.writes.acknowledged,
        failed: report.writes.failed,
        leaderChanges: report.leaderChanges,
      });
    }
  });

  it("leave later choices of the mode out", () => {
    for (const { name, inputs } of runs) {
      expect(inputs.config.cluster.mode).toBe(name);
      expect(inputs.commands.some(({ command }) => command.kind === "setMode")).toBe(false);
    }
  });
});

describe("a command on the leader", () => {
  /** r1 leads until it is killed; the next leader is killed by its id, and what was killed comes back. */
  const first = replicaId(1);
  const after = replay(
    inputsOf([{ at: seconds(6), command: { kind: "crash", replicaId: first } }]),
    dataset,
    seconds(9),
  );
  const second = assertDefined(monitorOf(after.state).lastLeader, "the next leader");
  const third = replicaId(6 - first - second);
  const commands: readonly TimedCommand[] = [
    { at: seconds(6), command: { kind: "crash", replicaId: first } },
    { at: seconds(9), command: { kind: "restart", replicaId: first } },
    { at: seconds(10), command: { kind: "pause", replicaId: third, lasts: seconds(1) } },
    { at: seconds(12), command: { kind: "crash", replicaId: second } },
    { at: seconds(14), command: { kind: "restart", replicaId: second } },
  ];

  it("targets the leader in other runs, while commands on followers keep their ids", () => {
    const runs = compared({
      ...EVERY_MODE,
      inputs: inputsOf(commands),
      since: "here",
      from: seconds(5),
      to: seconds(18),
    });
    const given = named(runs, "quorum").inputs.commands.slice(1);
    const aims = given.map(({ command }) => (command.kind === "aimed" ? command.aim : "by its id"));
    expect(aims).toEqual(["leader", "same", "by its id", "leader", "same"]);
    // In the mode that the run had anyway everything is as it was.
    expect(named(runs, "quorum").targets).toEqual([
      { at: seconds(6), action: "crash", originalTarget: first, target: first },
      { at: seconds(9), action: "restart", originalTarget: first, target: first },
      { at: seconds(12), action: "crash", originalTarget: second, target: second },
      { at: seconds(14), action: "restart", originalTarget: second, target: second },
    ]);
  });

  it("keeps its target for follow-up commands after the playhead, and exports as a valid scenario", () => {
    const span = { from: seconds(7), to: seconds(11) };
    const runs = compared({ ...EVERY_MODE, inputs: inputsOf(commands), since: "here", ...span });
    for (const { inputs, runHash, targets } of runs) {
      expect(targets[0]).toEqual({ at: seconds(9), action: "restart", originalTarget: first, target: first });
      expect(replay(inputs, dataset, span.to).hash()).toBe(runHash);
      const file: unknown = JSON.parse(
        JSON.stringify(runToScenario(inputs, { title: undefined, at: span.to, speed: 1 })),
      );
      expect(checkScenario(file)).toMatchObject({ ok: true });
    }
  });

  it("reports when it hits a different replica", () => {
    const found = [1, 2, 3, 4, 5, 6, 7, 8].flatMap((seed) => {
      const inputs = inputsOf([...commands], seed);
      const span = { from: micros(0), to: seconds(18) };
      return compared({ ...EVERY_MODE, inputs, since: "beginning", ...span }).flatMap(({ targets }) => targets);
    });
    expect(found.length).toBeGreaterThan(5);
    expect(found.some(({ originalTarget, target: other }) => other !== originalTarget)).toBe(true);
  });
});

describe("a column of the other cluster type", () => {
  const leaderless = { ...comparedSettingsOf(DEFAULT_CLUSTER), mode: "leaderless" } as const;
  const setQuorum = { kind: "setQuorum", writeQuorum: 3, readQuorum: 1 } as const;
  const setMode = { kind: "setMode", mode: "asynchronous" } as const;
  const chosen = [
    { at: seconds(2), command: setQuorum },
    { at: seconds(3), command: setMode },
  ];
  const killed: readonly TimedCommand[] = [
    { at: seconds(6), command: { kind: "crash", replicaId: replicaId(1) } },
    { at: seconds(9), command: { kind: "restart", replicaId: replicaId(1) } },
  ];
  const span = { from: seconds(5.5), to: seconds(11) };
  const open = inputsOf([...chosen, ...killed]);

  it("is the run that the page opens when that mode is chosen there, both ways", () => {
    const columns = [{ ...leaderless, writeQuorum: 3, readQuorum: 1 }] as const;
    const [unled] = compared({ kind: "settings", columns, inputs: open, since: "here", ...span });
    const told = convertRunToMode("leaderless", { ...open, commands: chosen }, span.from, []);
    const before = unled?.inputs.commands.filter(({ at }) => at <= span.from);
    expect({ ...unled?.inputs, commands: before }).toEqual(told);
    expect(replay(assertDefined(unled, "the run").inputs, dataset, span.to).hash()).toBe(unled?.runHash);

    const led = compared({
      ...{ kind: "settings", inputs: told, since: "here", ...span },
      columns: settingsForEveryMode({ ...DEFAULT_CLUSTER, writeQuorum: 3, readQuorum: 1 }).filter(
        (one) => kindOfCluster(one) === "led",
      ),
    });
    for (const { name, inputs, runHash, settings } of led) {
      expect(settings).toMatchObject({ mode: name, writeQuorum: 3, readQuorum: 1 });
      expect(inputs).toEqual(convertRunToMode(settings.mode, told, span.from, []));
      expect(replay(inputs, dataset, span.to).hash()).toBe(runHash);
    }
    expect(led).toHaveLength(3);
  });

  it("applies its W and R from the playhead and targets the original run's leader", () => {
    const columns = [leaderless, { ...leaderless, readPolicy: "session" as const }, ...EVERY_MODE.columns.slice(0, 1)];
    const comparer = computed({ kind: "settings", columns, inputs: open, since: "here", ...span });
    const [unled, same, led] = assertDefined(comparer.result, "the result");
    // No read policy makes a difference there.
    expect(same).toBe(unled);
    expect(unled?.settings).toMatchObject({ mode: "leaderless", writeQuorum: 2, readQuorum: 2 });
    expect(unled?.targets.map(({ originalTarget, target }) => [originalTarget, target])).toEqual([
      [replicaId(1), replicaId(1)],
      [replicaId(1), replicaId(1)],
    ]);
    expect(unled?.measures).toMatchObject({ lost: 0, leaderChanges: null });
    expect(unled?.measures.acknowledged).toBeGreaterThan(0);
    expect(led?.measures.leaderChanges).toBeGreaterThan(0);
    // The restarted replica is behind, which shows in the lag series.
    expect(Math.max(...(unled?.points ?? []).map(({ lag }) => lag))).toBeGreaterThan(seconds(0.2));
    const [frame] = picturesOf(comparer, seconds(8));
    expect(frame?.replicas.map(({ alive, status }) => [alive, status.role])).toEqual([
      [false, "peer"],
      [true, "peer"],
      [true, "peer"],
    ]);
  });

  it.each([
    ["here", "leaderless"],
    ["here", "quorum"],
    ["beginning", "leaderless"],
    ["beginning", "quorum"],
  ] as const)("switches to global quorums if W exceeds a region's size, from %s in %s mode", (since, mode) => {
    const regions = [
      { name: "Here", replicas: [1, 2, 3].map(replicaId) },
      { name: "There", replicas: [4, 5].map(replicaId) },
    ];
    const regional = { ...DEFAULT_LEADERLESS, quorumOf: "region" } as const;
    const { config, ...rest } = inputsOf([]);
    const cluster = { ...config.cluster, mode, replicaCount: 5, regions, leaderless: regional };
    const columns = [2, 3].map((writeQuorum) => ({ ...leaderless, writeQuorum }));
    const inputs = { ...rest, config: { ...config, cluster } };
    const runs = compared({ kind: "settings", columns, inputs, since, from: seconds(1), to: seconds(2) });
    const reached = runs.map((run) => replay(run.inputs, dataset, seconds(2)).state.config.cluster);
    expect(reached.map(({ writeQuorum, leaderless: { quorumOf } = regional }) => [writeQuorum, quorumOf])).toEqual([
      [2, "region"],
      [3, "all"],
    ]);
  });

  it.each((["here", "beginning"] as const).slice(0, caseCount(2, 1)))("reports progress, from %s", (since) => {
    const columns = [leaderless, ...EVERY_MODE.columns.slice(0, 1)];
    const comparer = new RunComparer({ kind: "settings", columns, inputs: open, since, ...span }, datasetByName);
    const shares: number[] = [];
    while (!comparer.advance(() => true)) shares.push(comparer.fractionDone);
    expect(shares.every((share, position) => share >= (shares[position - 1] ?? 0) && share < 1)).toBe(true);
    expect(comparer.fractionDone).toBe(1);
  });
});

describe("independent runs", () => {
  it("are compared over one span, whatever was done to them before", () => {
    const [one, other] = [3, 4].map((seed) =>
      inputsOf(chaosCommands(seed, { replicaCount: 3, clients: 3, until: seconds(15), modes: ["quorum"] })),
    );
    const span = { from: seconds(8), to: seconds(14) };
    const runs = compared({
      kind: "runs",
      runs: [
        { name: "before", inputs: assertDefined(one, "inputs") },
        { name: "after", inputs: assertDefined(other, "inputs") },
      ],
      ...span,
    });
    expect(runs.map(({ name }) => name)).toEqual(["before", "after"]);
    for (const { inputs, runHash, points } of runs) {
      expect(replay(inputs, dataset, span.to).hash()).toBe(runHash);
      expect(points[0]?.at).toBe(span.from);
    }
  });
});
