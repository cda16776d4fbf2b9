// What a run goes by, and an older file or document could not say, is as it was when that was written.
import { describe, expect, it } from "vitest";
import { millis, seconds, ZERO } from "../../../src/base/units.ts";
import type { RunContent } from "../../../src/data/link/content.ts";
import { documentText, readDocument } from "../../../src/data/link/document.ts";
import { compileScenario } from "../../../src/data/scenarios/scenario.ts";
import { scenarioOf } from "../../../src/data/scenarios/scenarioOf.ts";
import { scenarioInText } from "../../../src/data/scenarios/scenarioText.ts";
import {
  DEFAULT_WORKLOAD,
  defaultRun,
  MODEL_VERSION,
  type WorkloadConfig,
} from "../../../src/model/protocol/config.ts";
import { scenarioOf as scenarioFrom } from "../../lab/scenarioRun.ts";

const now = {
  dealing: "each",
  askAgainAfter: millis(60),
  silence: "doubling",
  embedding: "meaning",
  findLeaderAfter: millis(60),
} as const;
const before = { dealing: "together", askAgainAfter: ZERO, silence: "constant", findLeaderAfter: undefined } as const;

/** The workload that the text of a file or document comes to, without the keys of `left`. */
function without(left: Partial<WorkloadConfig>, text: string): string {
  return JSON.stringify(JSON.parse(text), (key, value: unknown) => (key in left ? undefined : value));
}

function inFile(text: string): WorkloadConfig {
  const checked = scenarioInText(text);
  const made = checked.ok ? compileScenario(checked.value) : checked;
  if (!made.ok) throw new Error(made.problem);
  return made.value.config.workload;
}

function contentOf(modelVersion: number, workload: Partial<WorkloadConfig> = {}): RunContent {
  const usual = defaultRun(3);
  const inputs = {
    modelVersion,
    config: { ...usual, workload: { ...usual.workload, ...workload } },
    commands: [],
  };
  return {
    inputs,
    place: { at: seconds(5), events: undefined, hash: undefined },
    speed: 1,
    playing: false,
    lesson: undefined,
    panel: undefined,
    picture: undefined,
    branch: undefined,
    branches: [{ name: "Other", inputs, at: seconds(5) }],
  };
}

function read(text: string): RunContent {
  const found = readDocument(text);
  if (!found.ok) throw new Error(found.problem);
  return found.content;
}

describe("a missing key that changes histories", () => {
  const written = { format: "replicascope-scenario", version: 1 };

  it("means today's way in a file that a person wrote", () => {
    expect(inFile(JSON.stringify(written))).toEqual({ ...DEFAULT_WORKLOAD, ...now });
    expect(inFile(JSON.stringify({ ...written, workload: { clients: 2 } }))).toMatchObject(now);
  });

  it("means the former way in a file that the app wrote, and changes nothing else in it", () => {
    const byApp = { ...written, inclusive: true };
    expect(inFile(JSON.stringify(byApp))).toEqual({ ...DEFAULT_WORKLOAD, ...before });
    expect(inFile(JSON.stringify({ ...byApp, workload: { readsPerSecond: 3 } }))).toEqual({
      ...DEFAULT_WORKLOAD,
      ...before,
      writesPerSecond: 0,
      readsPerSecond: 3,
      searchesPerSecond: 0,
    });
  });

  it.each([
    [1, before],
    [MODEL_VERSION - 1, before],
    [MODEL_VERSION, now],
  ])("means in a document of model %i the way of that model, branches included", (model, way) => {
    const { inputs, branches } = read(without(way, documentText(contentOf(model))));
    expect(inputs.config.workload).toEqual({ ...DEFAULT_WORKLOAD, ...way });
    expect(branches[0]?.inputs.config).toEqual(inputs.config);
  });
});

describe("what the app writes", () => {
  it.each([
    ["each", MODEL_VERSION],
    ["together", MODEL_VERSION],
    ["each", MODEL_VERSION - 1],
    ["together", MODEL_VERSION - 1],
  ] as const)("says that kinds are dealt “%s”, whatever the model (%i), which it keeps", (dealing, model) => {
    const content = contentOf(model, { dealing });
    const file = scenarioOf(content.inputs, { at: seconds(5), speed: 1 });
    expect(file.workload).toMatchObject({ dealing });
    expect(inFile(JSON.stringify(file))).toEqual(content.inputs.config.workload);
    expect(read(documentText(content))).toEqual(content);
  });
});

describe("the time that an index search takes", () => {
  const cluster = { scanTime: "60ms", searchIndex: { kind: "hnsw" } };
  const byHand = { format: "replicascope-scenario", version: 1, cluster };
  const visitTimeOf = (file: object) => scenarioFrom(file).config.cluster.visitTime;

  it("is a part of a scan in a file by hand, and nothing in one that the app wrote before there was the key", () => {
    expect(visitTimeOf(byHand)).toBe(60);
    expect(visitTimeOf({ ...byHand, cluster: { ...cluster, visitTime: "7us" } })).toBe(7);
    expect(visitTimeOf({ ...byHand, inclusive: true })).toBeUndefined();
  });

  it("is written, nothing too, and read again as it was", () => {
    for (const file of [byHand, { ...byHand, inclusive: true }]) {
      const { config, commands } = scenarioFrom(file);
      const written = scenarioOf({ modelVersion: MODEL_VERSION, config, commands }, { at: seconds(5), speed: 1 });
      expect(written.cluster?.visitTime).toBeDefined();
      expect(scenarioFrom(written).config.cluster).toEqual(config.cluster);
    }
  });
});
