// Holds the drill to the recordings. `npx tsx test/real/score.ts` prints every cell.
import { readdirSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { present } from "../../../src/base/assert.ts";
import { PRESETS } from "../../../src/data/databases/presets.ts";
import { readRepositoryFile } from "../../docs/markdown.ts";
import { OUTAGE_PLOT, renderOutagePlot } from "../../generate/outagePlot.ts";
import { regenerateSections } from "../../generate/referenceSections.ts";
import { renderScorePages } from "../../generate/scorePages.ts";
import { isLongSuite } from "../../support/cases.ts";
import { collectEvidence, collectEvidenceOf, listChangedCells, scorePreset } from "./evidence.ts";
import { FITTED_CELLS, KNOWN_MISSES } from "./knownMisses.ts";
import { PREDICTIONS_FOLDER, readPrediction, scorePrediction } from "./prediction.ts";
import { listRecordingNames, readRecording } from "./recording.ts";

const knownMisses = KNOWN_MISSES.flatMap(({ cells }) => cells);

/** `npm test` scores each database with its defaults, and all recordings of etcd, which are quick to simulate. */
const RECORDINGS = listRecordingNames().filter((name) => isLongSuite || /^etcd|-defaults$/.test(name));
const FULLY_SCORED_PRESETS = PRESETS.filter(({ name }) => isLongSuite || name === "etcd");

describe.each(RECORDINGS)("the drill against the recording %s", (name) => {
  it("agrees in every cell but the known misses", () => {
    expect(listChangedCells(collectEvidenceOf(readRecording(name)), knownMisses)).toEqual([]);
  });

  it("promises nothing that the cluster did not keep", () => {
    const promises = collectEvidenceOf(readRecording(name)).flatMap(({ recording, today }) => {
      // A frozen primary of Patroni 3.0.2 can wake up and overwrite the leader key. The model leaves this defect out.
      const isExcused = recording.servers.Patroni === "3.0.2" && today.cell.failure === "leader-pause";
      return today.falsePromises.filter((promise) => !(isExcused && promise === "noLoss"));
    });
    expect(promises).toEqual([]);
  });
});

describe("the check of a recording", () => {
  const recording = readRecording("etcd-defaults");

  it("fails if a cell stops agreeing", () => {
    const slower = { cluster: { preset: "etcd", settings: { "election-timeout": 9_000 } } } as const;
    const changed = listChangedCells(collectEvidenceOf({ ...recording, setup: slower }), knownMisses);
    expect(changed).toContain("etcd-defaults: leader-crash does not agree");
  });

  it("fails if a known miss agrees", () => {
    expect(listChangedCells(collectEvidenceOf(recording), [...knownMisses, "etcd-defaults: leader-crash"])).toEqual([
      "etcd-defaults: leader-crash agrees now, so remove it from the known misses",
    ]);
  });
});

describe("the predictions", () => {
  it.each(readdirSync(PREDICTIONS_FOLDER))("%s was tested with its own setup, three times in each cell", (file) => {
    const name = file.replace(/\.json$/, "");
    const [prediction, recording] = [present(readPrediction(name), name), readRecording(name)];
    expect(recording.setup).toEqual(prediction.setup);
    for (const { cell } of scorePrediction(prediction, recording)) expect(cell.runs.length).toBeGreaterThanOrEqual(3);
  });

  it("cannot be scored without a cell that they predicted", () => {
    const name = "etcd-other-timeouts";
    const cells = readRecording(name).cells.slice(1);
    expect(() => scorePrediction(present(readPrediction(name), name), { cells })).toThrow("leader-crash");
  });
});

describe("the published scores", () => {
  it.runIf(isLongSuite)("keep the 78 cells from the busy machine", () => {
    expect(collectEvidence().filter(({ kind }) => kind === "busy")).toHaveLength(78);
  });

  it.runIf(isLongSuite)("explain each miss once, including each prediction that missed", () => {
    const evidence = collectEvidence();
    const missed = evidence.filter(({ today }) => today.misses.length > 0);
    expect(knownMisses.toSorted()).toEqual(missed.map(({ id }) => id).toSorted());
    const repaired = evidence.filter((cell) => cell.asPredicted?.misses.length && !missed.includes(cell));
    expect(FITTED_CELLS.flatMap(({ cells }) => cells)).toEqual(expect.arrayContaining(repaired.map(({ id }) => id)));
  });

  it.each(FULLY_SCORED_PRESETS)("are in the label of $name", (preset) => {
    const evidence = RECORDINGS.map(readRecording).flatMap(collectEvidenceOf);
    expect(preset.realScore).toEqual(scorePreset(evidence, preset));
  });

  it.runIf(isLongSuite)("are up to date in the manual", () => {
    const evidence = collectEvidence();
    for (const [path, sections] of Object.entries(renderScorePages(evidence))) {
      const page = readRepositoryFile(path);
      expect(page, "Run npm run docs:generate").toBe(regenerateSections(page, sections));
    }
    expect(readRepositoryFile(OUTAGE_PLOT), "Run npm run docs:generate").toBe(renderOutagePlot(evidence));
  });
});
