// Tests how the Compare dialog builds requests, describes faults and exports its table.
import { describe, expect, it } from "vitest";
import { clientIds, type ReplicaId, replicaId } from "../../../../../src/base/ids.ts";
import { micros, seconds, ZERO } from "../../../../../src/base/units.ts";
import type { TimedCommand } from "../../../../../src/model/protocol/commands.ts";
import {
  type ComparedRun,
  type ComparisonRequest,
  comparedSettingsOf,
  type RunMeasures,
  settingsForEveryMode,
} from "../../../../../src/model/protocol/comparison.ts";
import { DEFAULT_CLUSTER, defaultRun } from "../../../../../src/model/protocol/config/defaults.ts";
import type { Frame } from "../../../../../src/model/protocol/frame.ts";
import type { RunInputs } from "../../../../../src/model/protocol/session.ts";
import {
  buildBranchComparison,
  buildSettingsComparison,
  defaultComparisonSpan,
  findDivergenceTime,
  type OpenRun,
} from "../../../../../src/view/ui/views/compare/comparisonRequest.ts";
import { describeSharedFault } from "../../../../../src/view/ui/views/compare/comparisonSummary.ts";
import { tableAsCsv, tableAsMarkdown } from "../../../../../src/view/ui/views/compare/exportTable.ts";
import {
  describeDifferentTargets,
  introduceFaultTargets,
} from "../../../../../src/view/ui/views/compare/FaultTargetNotes.tsx";
import { completedRuns, namedColumns } from "../../../../../src/view/ui/views/compare/runNames.ts";
import { healthyTrio, r1, r2, r3 } from "../../../../support/frames.ts";
import { buildClientFigures, buildRequestCounts } from "../../../../support/runMeasures.ts";

const MODES = settingsForEveryMode(DEFAULT_CLUSTER);

function frameWith(parts: Partial<Frame>): Frame {
  return { ...healthyTrio, ...parts };
}

function withDead(...dead: readonly ReplicaId[]): Frame["replicas"] {
  return healthyTrio.replicas.map((replica) => ({ ...replica, alive: !dead.includes(replica.replicaId) }));
}

const crash = (at: number, id = 1): TimedCommand => ({
  at: seconds(at),
  command: { kind: "crash", replicaId: replicaId(id) },
});

function inputsOf(commands: readonly TimedCommand[] = []): RunInputs {
  return { config: defaultRun(47), commands };
}

function openRun(parts: Partial<OpenRun> = {}): OpenRun {
  return {
    inputs: inputsOf(),
    cluster: DEFAULT_CLUSTER,
    at: seconds(8),
    end: seconds(9),
    ...parts,
  };
}

describe("a comparison request", () => {
  it("starts at the playhead or at the beginning", () => {
    const open = openRun({ inputs: inputsOf([crash(6)]) });
    expect(buildSettingsComparison(open, MODES, "here", "60")).toEqual({
      kind: "settings",
      columns: MODES,
      inputs: open.inputs,
      since: "here",
      from: seconds(8),
      to: seconds(68),
    });
    expect(buildSettingsComparison(open, MODES, "beginning", "60")).toMatchObject({
      inputs: open.inputs,
      from: ZERO,
      to: seconds(60),
    });
  });

  it("describes the fault that all runs currently share", () => {
    const restart: TimedCommand = { at: seconds(22), command: { kind: "restart", replicaId: r2 } };
    const order = buildSettingsComparison(openRun({ inputs: inputsOf([crash(12, 2), restart]) }), MODES, "here", "30");
    const groups = [
      [r2, ...clientIds(3)],
      [r1, r3],
    ];
    const said = [
      { virtualNow: seconds(9) },
      { virtualNow: seconds(10), groups },
      { virtualNow: seconds(12), replicas: withDead(r2) },
      { virtualNow: seconds(22) },
    ].map((parts) => describeSharedFault(order, [frameWith(parts), frameWith(parts)]));
    expect(said).toEqual([undefined, "r2 is isolated with clients.", "r2 is down.", "All replicas are up."]);
  });

  it.each([
    [[[1, 2], [3]], "r3 is isolated."],
    [[[1], [2], [3]], "The network is partitioned."],
    [[[2]], "r2 is isolated."],
    [[[1, 3]], "r2 is isolated."],
  ])("names the smaller side of a partition: %j", (sides, said) => {
    const groups = sides.map((side) => side.map(replicaId));
    expect(
      describeSharedFault(buildSettingsComparison(openRun(), MODES, "beginning", "60"), [frameWith({ groups })]),
    ).toBe(said);
  });

  it.each([
    [[{ replicas: withDead(r1) }, { replicas: withDead(r1) }], "r1 is down."],
    [[{ replicas: withDead(r1) }, { replicas: withDead(r3) }], "One replica is down."],
    [[{ replicas: withDead(r1, r2) }, { replicas: withDead(r3, r2) }], "Two replicas are down."],
    [[{ groups: [[r1]] }, { groups: [[r2]] }], "The network is partitioned."],
    [[{ replicas: withDead(r1) }, {}], "The faults differ between clusters."],
    [[{}, { groups: [[r1]] }], "The faults differ between clusters."],
  ])("uses only a description that is true of every run: %#", (parts, said) => {
    expect(
      describeSharedFault(buildSettingsComparison(openRun(), MODES, "beginning", "60"), parts.map(frameWith)),
    ).toBe(said);
  });

  it("covers the whole run by default when it begins at virtual 0", () => {
    expect(defaultComparisonSpan(openRun({ end: seconds(9) }), "beginning")).toBe("60");
    expect(defaultComparisonSpan(openRun({ end: seconds(61) }), "beginning")).toBe("120");
    expect(defaultComparisonSpan(openRun({ end: seconds(100_000) }), "beginning")).toBe("3600");
  });

  it("starts shortly before two branches diverge", () => {
    const open = openRun({ inputs: inputsOf([crash(6), crash(9)]) });
    const branch = { id: 4, name: "Killed r2", inputs: inputsOf([crash(6), crash(8, 2)]), at: seconds(20) };
    expect(findDivergenceTime(open.inputs, branch.inputs)).toBe(seconds(8));
    expect(findDivergenceTime(open.inputs, open.inputs)).toBeUndefined();
    expect(findDivergenceTime(open.inputs, inputsOf([crash(6)]))).toBe(seconds(9));
    expect(buildBranchComparison(open, { id: 5, name: "Now" }, branch, "30")).toMatchObject({
      kind: "runs",
      runs: [{ name: "Now" }, { name: "Killed r2" }],
      from: seconds(7),
      to: seconds(37),
    });
  });
});

const measures: RunMeasures = {
  acknowledged: 1_200,
  unknown: 3,
  failed: 0,
  skipped: 12,
  lost: 41,
  missing: 2,
  lostAfterTimeout: 4,
  discarded: 6,
  recovered: 0,
  stalledWrites: 10,
  stalledReads: 11,
  clients: buildClientFigures({
    writes: buildRequestCounts(1_215, { failed: 3, skipped: 12, succeededLate: 5 }),
    searches: buildRequestCounts(217, { failed: 8, skipped: 9 }),
    longestWriteOutageSeconds: 3.5,
  }),
  answers: 200,
  stale: 7,
  recall: 0.984,
  leastRecall: 0.875,
  writeP50: 24.12,
  writeP99: 1_204.5,
  clientWriteP50: 48.25,
  clientWriteP99: 1_230,
  clientReadP50: 22.5,
  clientReadP99: 31,
  unavailableTime: micros(2_350_000),
  leaderChanges: 1,
};

function comparedRun(name: string, parts: Partial<ComparedRun> = {}): ComparedRun {
  return {
    ...{
      name,
      voterCount: 3,
      inputs: inputsOf(),
      settings: comparedSettingsOf(DEFAULT_CLUSTER),
      runHash: "00112233aabbccdd",
    },
    ...{ measures, points: [], targets: [], ignored: [], ...parts },
  };
}

const span = { from: seconds(5), to: seconds(65) };

describe("exporting the table", () => {
  const order: ComparisonRequest = { kind: "runs", runs: [], ...span };
  const quiet = { ...measures, lost: 0, writeP50: null, writeP99: null };
  const runs = [comparedRun("asynchronous"), comparedRun("killed r1, | again", { measures: quiet })].map((run) => ({
    title: run.name,
    run,
  }));

  it("writes CSV with raw numbers, quoting names where necessary", () => {
    const [head, first, second, end] = tableAsCsv(runs, span).split("\n");
    expect(head).toBe(
      "run,from_s,to_s,write_latency_p50_ms,write_latency_p99_ms,stale_reads,acknowledged_writes_lost,unavailable_seconds,search_recall_at_k_mean,search_recall_at_k_least,writes_acknowledged,writes_unknown,leader_changes,run_hash,client_write_latency_p50_ms,client_write_latency_p99_ms,client_read_latency_p50_ms,client_read_latency_p99_ms,mode,write_quorum,read_quorum,read_policy,writes_failed,writes_skipped,acknowledged_writes_missing,writes_discarded,writes_requested,writes_unsuccessful,writes_acknowledged_after_timeout,writes_lost_after_timeout,reads_and_searches_requested,reads_and_searches_unsuccessful,reads_and_searches_unanswered,reads_and_searches_skipped,longest_write_outage_seconds,longest_read_outage_seconds,longest_search_outage_seconds,writes_recovered,writes_stalled,reads_and_searches_stalled",
    );
    expect(first).toBe(
      "asynchronous,5,65,24.12,1204.5,7,41,2.35,0.984,0.875,1200,3,1,00112233aabbccdd,48.25,1230,22.5,31,quorum,2,2,any,0,12,2,6,1215,20,5,4,217,17,8,9,3.5,0,0.03,0,10,11",
    );
    expect(second).toBe(
      '"killed r1, | again",5,65,,,7,0,2.35,0.984,0.875,1200,3,1,00112233aabbccdd,48.25,1230,22.5,31,quorum,2,2,any,0,12,2,6,1215,20,5,4,217,17,8,9,3.5,0,0.03,0,10,11',
    );
    expect(end).toBe("");
  });

  it("omits values that do not apply to a leaderless run", () => {
    const settings = { ...comparedSettingsOf(DEFAULT_CLUSTER), mode: "leaderless" } as const;
    const leaderless = [
      { title: "L", run: comparedRun("L", { settings, measures: { ...measures, leaderChanges: null } }) },
    ];
    expect(tableAsCsv(leaderless, span).split("\n")[1]).toBe(
      "L,5,65,24.12,1204.5,7,41,2.35,0.984,0.875,1200,3,,00112233aabbccdd,48.25,1230,22.5,31,leaderless,2,2,,0,12,2,6,1215,20,5,4,217,17,8,9,3.5,0,0.03,0,10,11",
    );
    const lines = tableAsMarkdown(leaderless, order, "", "").split("\n");
    expect(lines).toContain("| Leader changes | no leader |");
    expect(lines).toContain("| Read policy | none |");
  });

  it("writes Markdown with the page's formatting", () => {
    const lines = tableAsMarkdown(runs, order, "", "").split("\n");
    expect(lines.slice(0, 4)).toEqual([
      "| Virtual seconds 5 to 65 | asynchronous | killed r1, \\| again |",
      "| --- | ---: | ---: |",
      "| Acknowledged writes lost | 41 | 0 |",
      "| Lost, acknowledged after timeout | 4 | 4 |",
    ]);
    expect(lines).toContain("| Write latency, p99 | 1,230 ms | 1,230 ms |");
    expect(lines).toContain("| Search recall, minimum | 87.5% | 87.5% |");
    expect(lines).toContain("| Unsuccessful writes | 20 of 1,215 | 20 of 1,215 |");
    expect(lines).toContain("| Time without a write quorum | 2.35 s | 2.35 s |");
  });
});

describe("notes on faults aimed at the leader", () => {
  const aim = (found: number | undefined) => ({
    at: seconds(6),
    action: "crash" as const,
    originalTarget: replicaId(1),
    target: found === undefined ? undefined : replicaId(found),
  });

  it("list the runs in which a different replica was hit", () => {
    const order: ComparisonRequest = { kind: "settings", columns: MODES, inputs: inputsOf(), since: "here", ...span };
    const runs = MODES.map((settings, position) =>
      comparedRun(settings.mode, { settings, targets: [aim([1, 3, undefined, 1][position])] }),
    );
    expect(describeDifferentTargets(completedRuns(namedColumns(order, runs)))).toEqual([
      "crash at 6.000 s: r1 in the current run, r3 in Quorum and nobody in Synchronous",
    ]);
    expect(describeDifferentTargets(completedRuns(namedColumns(order, runs.slice(0, 1))))).toEqual([]);
    // A run simulated from the beginning also reports commands before the playhead.
    const [own, other] = [runs[0], comparedRun("quorum", { targets: [{ ...aim(2), at: seconds(1) }, aim(1)] })];
    expect(
      describeDifferentTargets([own, other].flatMap((run) => (run === undefined ? [] : [{ title: run.name, run }]))),
    ).toEqual(["crash at 1.000 s: r1 in the current run, r2 in quorum"]);
  });

  it("do not mention the open run's leader if it is leaderless", () => {
    const settings = { ...comparedSettingsOf(DEFAULT_CLUSTER), mode: "leaderless" } as const;
    const led = { title: "Quorum", run: comparedRun("quorum") };
    const leaderless = { title: "Leaderless", run: comparedRun("leaderless", { settings }) };
    expect(introduceFaultTargets([led, leaderless], "led", false)).toContain(
      "in a leaderless run, the current run’s leader",
    );
    expect(introduceFaultTargets([led], "led", false)).not.toContain("leaderless");
    expect(introduceFaultTargets([led, leaderless], "leaderless", false)).toMatch(/^In modes with a leader/);
    expect(introduceFaultTargets([leaderless], "leaderless", true)).not.toContain("leader");
  });
});
