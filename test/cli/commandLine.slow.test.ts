// Starts the commands as processes, and tests their help pages, output formats and experiments.
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { describe, expect, it, onTestFinished } from "vitest";
import { clientId } from "../../src/base/ids.ts";
import { seconds } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { getLoadedDataset, registerLoadedTable, unloadAllBut } from "../../src/data/datasets/loadedDatasets.ts";
import { PortHost } from "../../src/host/portHost.ts";
import { HostedSession } from "../../src/host/session.ts";
import { defaultRun } from "../../src/model/protocol/config/defaults.ts";
import { ChannelProvider } from "../host/channelProvider.ts";
import { caseCount, isLongSuite } from "../support/cases.ts";
import { commandScript, runCommand } from "../support/commandLine.ts";
import { readVectorTable, sampleJsonLines } from "../support/sampleVectorFiles.ts";
import { root, shortRun } from "./commandLineHelpers.ts";

/** Computes the run hash as the app would, with imported vectors and replicas behind ports. */
async function hashInThePage(): Promise<string> {
  const table = await readVectorTable("items.jsonl", sampleJsonLines());
  registerLoadedTable(table);
  const usual = defaultRun(5);
  const config = { ...usual, workload: { ...usual.workload, dataset: table.data } };
  const values = getLoadedDataset(table.data).items[7]?.drafts[0]?.embedding ?? new Float32Array();
  const command = { kind: "search", client: clientId(1), values, k: config.workload.k } as const;
  const session = new HostedSession({ host: new PortHost(new ChannelProvider()), datasetByName });
  await session.pause();
  await session.open({ config, commands: [{ at: seconds(1), command }] }, seconds(2));
  await session.runTo(seconds(4));
  const { runHash } = await session.query("hashNow");
  session.close();
  unloadAllBut([]);
  return runHash;
}

describe("replicascope sim", () => {
  it("prints a summary with --format text, with the same exit code and standard error", async () => {
    const json = await shortRun();
    const { code, out, err } = await runCommand("sim", ["two-am", "--seed", "3", "--until", "4s", "--format", "text"]);
    expect({ code, err }).toEqual({ code: json.code, err: json.err });
    expect(out).toContain(`run hash ${JSON.parse(json.out).runHash}`);
    expect(out).toContain("FAILED (exit code 1)");
  });

  it("resolves a vector file relative to the scenario and matches the app's hash", async () => {
    const folder = mkdtempSync(join(tmpdir(), "own-vectors-"));
    try {
      mkdirSync(join(folder, "data"));
      writeFileSync(join(folder, "data", "items.jsonl"), sampleJsonLines());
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
      const { data } = await readVectorTable("items.jsonl", sampleJsonLines());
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
      for (const [dataset, words] of refused.slice(0, caseCount(refused.length, 1))) {
        const ended = await scenario(dataset);
        expect(ended).toMatchObject({ code: 2, out: "", err: expect.stringContaining(words) });
        expect(ended.err.trim().split("\n")).toHaveLength(1);
      }
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});

describe("--help", () => {
  it("of an experiment lists only its own options", async () => {
    const { out } = await runCommand("experiment", ["election-downtime", "--help"]);
    for (const text of ["Usage: ", "--one-way", "--writes-per-second", "1000)", "\nExample\n"])
      expect(out).toContain(text);
    expect(out).not.toContain("--set");
  });

  it.each([
    ["sim", ["--seed N", "--until", "--host", "--trace", "--history", "--report", "two-am"]],
    ["drill", ["--preset A,B", "--set", "--find-loss", "--max-lost N", "--max-outage TIME", "opensearch"]],
    ["drill", ["--max-search-outage TIME", "--max-wrong-answers TIME", "--max-disagreement TIME"]],
    ["check", ["--initial", "--seconds N", "(default: 60)"]],
    ["search", ["--file", "--query-file", "--k N", "--json", "--id-column", "--vector-columns"]],
    ["experiment", ["--trials", "--seed N", "--json", "election-downtime", "--markdown"]],
  ])("of %s lists every option on stdout and exits with code 0", async (script, options) => {
    const { code, out, err } = await runCommand(script, ["--help"]);
    expect({ code, err }).toEqual({ code: 0, err: "" });
    for (const option of [...options, "--help", "Usage: ", "\nExample\n"]) expect(out).toContain(option);
    // Every documentation page that it mentions exists.
    for (const [page] of out.matchAll(/docs\/[a-z-]+\.md/g)) expect(existsSync(join(root, page))).toBe(true);
    // Help takes precedence over other arguments.
    if (isLongSuite || script === "sim")
      expect(await runCommand(script, ["two-am", "--no-such", "-h"])).toEqual({ code, out, err });
  });
});

/** Kills a command and all its child processes. */
function killProcessGroup({ pid }: ChildProcess): void {
  try {
    if (pid !== undefined) process.kill(-pid, "SIGKILL");
  } catch (error) {
    expect(error).toMatchObject({ code: "ESRCH" });
  }
}

describe("replicascope experiment", () => {
  it("runs trials in several processes and combines the results", async () => {
    const { code, out, err } = await runCommand("experiment", ["election-downtime", "--trials", "40", "--json"]);
    expect(code).toBe(0);
    expect(err).toContain("40 of 40 trials");
    expect(JSON.parse(out)).toMatchObject({ experiment: "election-downtime", trials: 40 });
  });

  it("leaves no child processes when killed during a trial", async () => {
    const settings = ["--set", "until=1s,1000h", "--seeds", "4"];
    const args = [await commandScript(), "experiment", "compare", "two-am", ...settings];
    const command = spawn(process.execPath, args, { detached: true, stdio: ["ignore", "ignore", "pipe"] });
    onTestFinished(() => killProcessGroup(command));
    // The four quick trials come first.
    for await (const line of createInterface(command.stderr)) if (line.includes("4 of 8 trials")) break;
    // The children inherit stderr, so it closes only once all of them have exited.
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
