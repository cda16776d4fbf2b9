// Links and scenarios refer to imported vectors without containing them. They ask for a missing file, and then
// reproduce the same run.
import * as fc from "fast-check";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { clientId } from "../../src/base/ids.ts";
import { seconds } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import {
  getLoadedDataset,
  type LoadedTable,
  registerLoadedTable,
  rowPayload,
  unloadAllBut,
} from "../../src/data/datasets/loadedDatasets.ts";
import { readDataFile } from "../../src/data/importing/dataFile.ts";
import { linkFragment, readLink } from "../../src/data/link/link.ts";
import type { RunContent } from "../../src/data/link/runContent.ts";
import { parseRunDocument, serializeRunDocument } from "../../src/data/link/runDocument.ts";
import { inputsDigest, runToScenario, scenarioToInputs } from "../../src/data/scenarios/exportScenario.ts";
import { describeFileMismatch, withLoadedDataset } from "../../src/data/scenarios/requiredDataFile.ts";
import { checkScenario, compileScenario } from "../../src/data/scenarios/scenario.ts";
import { InlineRun } from "../../src/model/cluster/inlineRun.ts";
import { validateCommand } from "../../src/model/cluster/validateCommand.ts";
import { replay } from "../../src/model/history/replay.ts";
import type { Command, TimedCommand } from "../../src/model/protocol/commands.ts";
import { defaultRun } from "../../src/model/protocol/config/defaults.ts";
import type { RunInputs } from "../../src/model/protocol/session.ts";
import { caseCount } from "../support/cases.ts";
import { readVectorTable, sampleJsonLines, sampleNumpyFile } from "../support/sampleVectorFiles.ts";
import { withMonitor } from "../support/withMonitor.ts";

let table: LoadedTable;

beforeEach(async () => {
  table = await readVectorTable("items.jsonl", sampleJsonLines());
  registerLoadedTable(table);
});

afterEach(() => {
  unloadAllBut([]);
});

/** A run with user writes and searches, using both rows from the file and custom vectors. */
function ownRun(): RunInputs {
  const usual = defaultRun(5);
  const config = { ...usual, workload: { ...usual.workload, dataset: table.data } };
  const row = getLoadedDataset(table.data).items[7]?.drafts[0];
  if (row === undefined) throw new Error("no row");
  const client = clientId(1);
  const values = Float32Array.from([0.5, -0.5, 0.5, 0.1, 0, 0.2]);
  const commands: readonly TimedCommand[] = [
    {
      at: seconds(1),
      command: {
        kind: "write",
        client,
        draft: { kind: "put", id: "row-7", values: row.embedding, payload: row.payload },
      },
    },
    { at: seconds(1.5), command: { kind: "search", client, values: row.embedding, k: 7 } },
    {
      at: seconds(2),
      command: {
        kind: "write",
        client,
        draft: { kind: "put", id: "my-1", values, payload: rowPayload("my-1", "新しい \u0301\n☃") },
      },
    },
    { at: seconds(2.5), command: { kind: "write", client, draft: { kind: "delete", id: "row-3" } } },
    { at: seconds(3), command: { kind: "search", client, values, k: 3 } },
  ];
  return { config, commands };
}

function contentOf(inputs: RunInputs): RunContent {
  const moment = { at: seconds(4), eventCount: undefined, hash: undefined };
  const nothing = { lesson: undefined, panel: undefined, view: undefined, branch: undefined };
  return {
    inputs,
    moment,
    speed: 1,
    isPlaying: false,
    ...nothing,
    branches: [{ name: "other", inputs, at: seconds(2) }],
  };
}

function hashOf({ config, commands }: RunInputs): string {
  return replay({ config, commands }, datasetByName(config.workload.dataset), seconds(5)).hash();
}

describe("a run of loaded vectors", () => {
  it("starts with 90% of the rows on every replica, and clients write the rest", () => {
    const run = withMonitor(new InlineRun(ownRun().config, datasetByName(table.data)));
    run.runUntil(seconds(1));
    for (const { status } of run.state.replicas) expect(status.vectorCount).toBeGreaterThan(85);
    run.runUntil(seconds(60));
    const held = new Set(run.replicas.get(run.state.replicas[0]?.id ?? expect.fail("no replica"))?.store.items.keys());
    expect([...held].some((id) => Number(id.slice(4)) >= 90)).toBe(true);
  });

  it("round-trips through a scenario file that does not contain the data set", () => {
    const inputs = ownRun();
    const file = runToScenario(inputs, { at: seconds(4), speed: 1 });
    expect(file.workload?.dataset).toEqual(table.data);
    const text = JSON.stringify(file);
    expect(text.length).toBeLessThan(1_500);
    const checked = checkScenario(JSON.parse(text));
    const back = checked.ok ? scenarioToInputs(checked.value) : checked;
    if (!back.ok) throw new Error(back.problem);
    expect(inputsDigest(back.value)).toBe(inputsDigest(inputs));
    expect(hashOf({ ...inputs, ...back.value })).toBe(hashOf(inputs));
  });

  it("round-trips through a link, asking for the file if it is missing", () => {
    const inputs = ownRun();
    const hash = hashOf(inputs);
    const fragment = linkFragment(contentOf(inputs));
    unloadAllBut([]);
    const asked = readLink(fragment);
    expect(asked).toMatchObject({ ok: false, fault: "data", missingDataset: table.data });
    if (asked.ok) return;
    expect(asked.problem).toBe("This run uses items.jsonl (9.6 kB). Open the file to continue.");
    registerLoadedTable(table);
    const read = readLink(fragment);
    if (!read.ok) throw new Error(read.problem);
    expect(read.content.inputs).toEqual(inputs);
    expect(read.content.branches[0]?.inputs).toEqual(inputs);
    expect(hashOf(read.content.inputs)).toBe(hash);
  });

  it("asks for the file when only a branch needs it", () => {
    const own = ownRun();
    const usual = { config: defaultRun(5), commands: [] };
    const text = serializeRunDocument({
      ...contentOf(usual),
      branches: [{ name: "own", inputs: own, at: seconds(2) }],
    });
    unloadAllBut([]);
    expect(parseRunDocument(text)).toMatchObject({
      ok: false,
      fault: "data",
      missingDataset: { digest: table.data.digest },
    });
  });

  it("preserves the user's column choices", async () => {
    const data = { ...table.data, idColumn: "key", vectorColumns: "2-7" };
    const usual = defaultRun(5);
    const inputs = {
      config: { ...usual, workload: { ...usual.workload, dataset: data } },
      commands: [],
    };
    const read = readLink(linkFragment(contentOf(inputs)));
    expect(read.ok && read.content.inputs.config.workload.dataset).toEqual(data);
  });

  it("has the same hash whatever the file was called and whatever format it had", async () => {
    const asList = `[${sampleJsonLines().split("\n").join(",")}]`;
    const other = await readVectorTable("other.json", asList);
    expect(other.data.digest).toBe(table.data.digest);
    const { config, ...rest } = ownRun();
    const renamed = { ...rest, config: { ...config, workload: { ...config.workload, dataset: other.data } } };
    expect(hashOf(renamed)).toBe(hashOf(ownRun()));
  });
});

describe("a document with an arbitrary data set description", () => {
  it("never throws, and opens no other run: it asks for a file or says what is wrong", async () => {
    const text = serializeRunDocument(contentOf(ownRun()));
    const described = JSON.stringify(table.data);
    expect(text).toContain(described);
    const part = fc.record(
      {
        file: fc.oneof(fc.string(), fc.jsonValue()),
        bytes: fc.oneof(fc.nat(), fc.jsonValue()),
        digest: fc.oneof(fc.constant("0123456789abcdef"), fc.jsonValue()),
        rows: fc.oneof(fc.integer(), fc.jsonValue()),
        dimension: fc.oneof(fc.integer(), fc.jsonValue()),
        idColumn: fc.jsonValue(),
      },
      { requiredKeys: [] },
    );
    await fc.assert(
      fc.property(fc.oneof(part, fc.jsonValue()), (dataset) => {
        fc.pre(dataset !== "products" && dataset !== "colours");
        const read = parseRunDocument(text.replaceAll(described, () => JSON.stringify(dataset)));
        expect(read.ok).toBe(false);
        if (!read.ok) expect(read.problem).toMatch(/./);
      }),
      { numRuns: caseCount(1_000, 100) },
    );
  });
});

describe("a file that parses differently than when its run was saved", () => {
  const bytes = new TextEncoder().encode(
    JSON.stringify([3, 10, 17].map((product_id) => ({ product_id, vector: [product_id, 0.5] }))),
  );

  it("is read by the legacy rules if they match the run's digest", async () => {
    const idsFor = async (choices: Parameters<typeof readDataFile>[2]) => {
      const read = await readDataFile("items.json", bytes, choices);
      if (!read.ok) throw new Error(read.problem.message);
      return { ids: read.table.ids, digest: read.table.data.digest };
    };
    const before = await idsFor({ model: 4 });
    expect(before.ids).toEqual(["0", "1", "2"]);
    expect((await idsFor({})).ids).toEqual(["3", "10", "17"]);
    expect(await idsFor({ expectedDigest: before.digest })).toEqual(before);
    expect((await idsFor({ expectedDigest: table.data.digest })).ids).toEqual(["3", "10", "17"]);
  });

  it("still opens its run, which reports the missing items", () => {
    const actions = [
      { at: "1s", do: "search", like: { id: "gone" } },
      { at: "2s", do: "write", id: "lost" },
    ];
    const checked = checkScenario({ format: "replicascope-scenario", version: 1, actions, until: "3s" });
    if (!checked.ok) throw new Error(checked.problem);
    const made = compileScenario(withLoadedDataset(checked.value, table.data));
    if (!made.ok) throw new Error(made.problem);
    const run = withMonitor(new InlineRun(made.value.config, datasetByName(table.data)));
    const said = made.value.commands.map(({ command }) => validateCommand(run.state, command as Command)?.message);
    expect(said).toEqual(["The data set has no item “gone”.", "The data set has no item “lost”."]);
    const inputs = { config: made.value.config, commands: made.value.commands };
    expect(runToScenario(inputs, { at: seconds(3), speed: 1 }).actions).toMatchObject(actions);
  });
});

describe("a scenario written by hand", () => {
  const file = { format: "replicascope-scenario", version: 1, workload: { dataset: { file: "data/items.jsonl" } } };

  it("asks for its file, and runs once that was read", () => {
    const checked = checkScenario(file);
    if (!checked.ok) throw new Error(checked.problem);
    expect(compileScenario(checked.value)).toEqual({
      ok: false,
      problem: "This run uses data/items.jsonl. Open the file to continue.",
      missingDataset: { file: "data/items.jsonl" },
    });
    const made = compileScenario(withLoadedDataset(checked.value, table.data));
    expect(made.ok && made.value.config.workload.dataset).toEqual(table.data);
  });

  it.each([
    [
      "a name that is none",
      "produkts",
      'must be "products", "colours" or a file, as in { "file": "vectors.npy" }, not "produkts"',
    ],
    ["no file", {}, "is missing"],
    ["an empty file name", { file: "" }, "must not be empty."],
    ["a key too many", { file: "a.npy", rowz: 3 }, "workload.dataset.rowz: unknown option"],
    ["a digest that is none", { file: "a.npy", digest: "abc" }, "must be sixteen hexadecimal digits"],
    ["too many rows", { file: "a.npy", rows: 50_001 }, "workload.dataset.rows: must be from 1 to 50000"],
  ])("with %s is refused in one line", (_, dataset, words) => {
    const checked = checkScenario({ ...file, workload: { dataset } });
    expect(checked).toMatchObject({ ok: false, problem: expect.stringContaining(words) });
  });
});

it("rejects a different file and says how it differs", async () => {
  const wanted = table.data;
  expect(describeFileMismatch(wanted, { ...wanted, file: "renamed.jsonl" })).toBeUndefined();
  expect(describeFileMismatch({ file: "any.npy" }, wanted)).toBeUndefined();
  const other = await readVectorTable("vectors.npy", sampleNumpyFile());
  expect(describeFileMismatch(wanted, other.data)).toBe(
    "vectors.npy is not the file that this run was made with: its contents differ.",
  );
  const smaller = await readVectorTable("vectors.npy", sampleNumpyFile(20, 4));
  expect(describeFileMismatch(wanted, smaller.data)).toBe(
    "vectors.npy is not the file that this run was made with: it is 20 x 4 instead of 100 x 6.",
  );
});
