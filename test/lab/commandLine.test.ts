// The command line as a person calls it: exit codes, one line for bad input, a report that is JSON.
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { describe, expect, it, onTestFinished } from "vitest";
import { clientId } from "../../src/base/ids.ts";
import { seconds } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/dataset.ts";
import { loadedContent, provideData, unloadAllBut } from "../../src/data/loaded.ts";
import { PortHost } from "../../src/host/portHost.ts";
import { HostedSession } from "../../src/host/session.ts";
import { InputError } from "../../src/lab/ending.ts";
import { readOptions } from "../../src/lab/options.ts";
import { defaultRun, MODEL_VERSION } from "../../src/model/protocol/config.ts";
import { ChannelSupply } from "../host/channels.ts";
import { cases, everyCase } from "../support/cases.ts";
import { commandScript, type Ended, runCommand } from "../support/commandLine.ts";
import { ownJsonLines, tableIn } from "../support/ownVectors.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));

/** The same run as the page computes it: behind ports, from what its reader found. */
async function hashInThePage(): Promise<string> {
  const table = await tableIn("items.jsonl", ownJsonLines());
  provideData(table);
  const usual = defaultRun(5);
  const config = { ...usual, workload: { ...usual.workload, dataset: table.data } };
  const values = loadedContent(table.data).items[7]?.drafts[0]?.embedding ?? new Float32Array();
  const command = { kind: "search", client: clientId(1), values, k: config.workload.k } as const;
  const session = new HostedSession({ host: new PortHost(new ChannelSupply()), datasetByName });
  await session.pause();
  await session.open({ modelVersion: MODEL_VERSION, config, commands: [{ at: seconds(1), command }] }, seconds(2));
  await session.runTo(seconds(4));
  const { runHash } = await session.ask("hashNow");
  session.close();
  unloadAllBut([]);
  return runHash;
}

let shortEnding: Promise<Ended> | undefined;

/** The ending of one short run, whose report several tests read. */
function shortRun(): Promise<Ended> {
  shortEnding ??= runCommand("sim", ["two-am", "--seed", "3", "--until", "4s"]);
  return shortEnding;
}

describe("replicascope sim", () => {
  it("runs a built-in scenario and prints the report", async () => {
    const { code, out } = await shortRun();
    const report = JSON.parse(out);
    expect(report).toMatchObject({ seed: 3, virtualSeconds: 4, writes: { lost: 0 } });
    expect(report.recallAtK).toMatchObject({ queries: 32, replicas: { r1: { mean: expect.any(Number) } } });
    expect(report.runHash).toMatch(/^[0-9a-f]{16}$/);
    // Cut short, what is expected to break has not broken yet.
    expect(code).toBe(1);
  });

  it("says in one line what is wrong, and ends with 2", async () => {
    const { code, out, err } = await runCommand("sim", ["no-such-scenario"]);
    expect({ code, out }).toEqual({ code: 2, out: "" });
    expect(err.trim().split("\n")).toHaveLength(1);
    expect(err).toContain("two-am");
  });

  it("runs a scenario about a file of vectors, found from where the scenario is, to the hash that the page has", async () => {
    const folder = mkdtempSync(join(tmpdir(), "own-vectors-"));
    try {
      mkdirSync(join(folder, "data"));
      writeFileSync(join(folder, "data", "items.jsonl"), ownJsonLines());
      const scenario = (dataset: object) => {
        const workload = { dataset, writesPerSecond: 5, searchesPerSecond: 2 };
        const actions = [{ at: "1s", do: "search", like: { id: "row-7" } }];
        const file = { format: "replicascope-scenario", version: 1, seed: 5, workload, actions, until: "4s" };
        writeFileSync(join(folder, "own.json"), JSON.stringify(file));
        return runCommand("sim", [join(folder, "own.json")]);
      };
      const { code, out } = await scenario({ file: "data/items.jsonl" });
      expect(code).toBe(0);
      expect(JSON.parse(out).runHash).toBe(await hashInThePage());
      const { data } = await tableIn("items.jsonl", ownJsonLines());
      expect(await scenario({ ...data, file: "data/items.jsonl" })).toMatchObject({
        code: 0,
        out: expect.stringContaining("runHash"),
      });
      const refused = [
        [{ file: "items.jsonl" }, "workload.dataset.file: items.jsonl: cannot be read"],
        [{ file: "data/items.jsonl", vectorColumns: "nothing" }, "nothing"],
        [{ file: "data/items.jsonl", digest: "0123456789abcdef" }, "is not the file that this run was made with"],
        [{ file: "own.json" }, "own.json: "],
      ] as const;
      for (const [dataset, words] of refused.slice(0, cases(refused.length, 1))) {
        const ended = await scenario(dataset);
        expect(ended).toMatchObject({ code: 2, out: "", err: expect.stringContaining(words) });
        expect(ended.err.trim().split("\n")).toHaveLength(1);
      }
    } finally {
      rmSync(folder, { recursive: true });
    }
  });

  it.each([
    [[], "no scenario is given"],
    [["a", "b"], '"b" is one scenario too many'],
    [["a", "--seed", "-1"], "--seed"],
    [["a", "--seed", "1.5"], '--seed: must be a whole number from 0 to 4294967295, not "1.5"'],
    [["a", "--until", "60"], '--until: needs a unit: us, ms, s, min or h, as in "150ms", not "60"'],
    [["a", "--host", "moon"], '--host: must be inline or channel, not "moon"'],
    [["a", "--scenes", "--trace", "t.jsonl"], "--trace: is for a report, and --scenes makes none"],
    [["a", "--speed", "3"], "Unknown option '--speed'"],
  ])("refuses the arguments %j", (args, line) => {
    expect(() => readOptions(args)).toThrow(InputError);
    expect(() => readOptions(args)).toThrow(line);
  });
});

describe("--help", () => {
  it.each([
    ["sim", ["--seed N", "--until", "--host", "--trace", "--history", "--report", "two-am"]],
    ["search", ["--file", "--query-file", "--k N", "--json", "--id-column", "--vector-columns"]],
    ["experiment", ["--trials", "--seed N", "--json", "election-downtime", "--one-way", "--writes-per-second"]],
  ])("of %s lists every option on the standard output, and ends with 0", async (script, options) => {
    const { code, out, err } = await runCommand(script, ["--help"]);
    expect({ code, err }).toEqual({ code: 0, err: "" });
    for (const option of [...options, "--help"]) expect(out).toContain(option);
    // It leads to pages that are there.
    for (const [page] of out.matchAll(/docs\/[a-z-]+\.md/g)) expect(existsSync(join(root, page))).toBe(true);
    // Whatever else is asked for.
    if (everyCase || script === "sim")
      expect(await runCommand(script, ["two-am", "--no-such", "-h"])).toEqual({ code, out, err });
  });
});

/** The names of all keys in `value`, but for those of records that are named by replica or verdict. */
function keysIn(value: unknown): readonly string[] {
  if (Array.isArray(value)) return value.flatMap(keysIn);
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]) => [key, ...keysIn(inner)]);
}

describe("what the commands print", () => {
  it("is documented, key by key", async () => {
    const { out } = await shortRun();
    const text = readFileSync(join(root, "docs/scenario-format.md"), "utf8");
    const report = JSON.parse(out);
    const names = new Set([...Object.keys(report.verdicts), ...Object.keys(report.replicas)]);
    const told = new Set(text.match(/[A-Za-z][A-Za-z0-9]*/g));
    expect(keysIn(report).filter((key) => !names.has(key) && !told.has(key))).toEqual([]);
  });
});

/** Ends what is left of a command and of all processes that it started. */
function endGroup({ pid }: ChildProcess): void {
  try {
    if (pid !== undefined) process.kill(-pid, "SIGKILL");
  } catch (error) {
    expect(error).toMatchObject({ code: "ESRCH" });
  }
}

describe("replicascope experiment", () => {
  it("spreads trials over processes and adds them up as one process would", async () => {
    const { code, out, err } = await runCommand("experiment", ["election-downtime", "--trials", "40", "--json"]);
    expect(code).toBe(0);
    expect(err).toContain("40 of 40 trials");
    expect(JSON.parse(out)).toMatchObject({ experiment: "election-downtime", trials: 40 });
  });

  it.runIf(everyCase)("takes its processes with it when it is killed in the middle of a trial", async () => {
    const settings = ["--set", "until=1s,1000h", "--seeds", "4"];
    const args = [await commandScript(), "experiment", "compare", "two-am", ...settings];
    const command = spawn(process.execPath, args, { detached: true, stdio: ["ignore", "ignore", "pipe"] });
    onTestFinished(() => endGroup(command));
    // The four quick trials come first.
    for await (const line of createInterface(command.stderr)) if (line.includes("4 of 8 trials")) break;
    // All processes of the command have its error output, which closes with the last of them.
    const closed = once(command, "close");
    command.stderr.resume();
    command.kill("SIGKILL");
    await closed;
    expect(command.signalCode).toBe("SIGKILL");
  });

  it("says what is wrong with a flag", async () => {
    const { code, err } = await runCommand("experiment", ["election-downtime", "--one-way", "30ms-x"]);
    expect(code).toBe(2);
    expect(err).toContain("--one-way");
  });
});
