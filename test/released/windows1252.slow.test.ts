// A run whose digest comes from reading a Windows-1252 file as Latin-1 still opens on the command line.
import { describe, expect, it } from "vitest";
import { readDataFile } from "../../src/data/importing/dataFile.ts";
import { createTextFolder } from "../cli/textHelpers.ts";
import { runCommand } from "../support/commandLine.ts";
import fixture from "./windows-1252.json";

const bytes = Buffer.from(fixture.bytes, "latin1");
const CORRECT_HASH = "1b3fb6ac87b4a4c3";
const NOTICE = "prices.csv is now read differently than when this run was made, so the results may differ.";

function simulate(scenario: string) {
  return runCommand("sim", ["run.json"], createTextFolder({ "prices.csv": bytes, "run.json": scenario }));
}

describe("a Windows-1252 vector file", () => {
  it("has the same digest on every platform", async () => {
    const read = await readDataFile("prices.csv", bytes, { encoding: "windows-1252" });
    const texts = ["€ 5 for a café", "It’s “new”", "tea – green…", "cake"];
    expect(read).toMatchObject({ table: { texts, data: { digest: "49039761562634a6" } } });
  });

  it.each(fixture.runs)("opens a run from Node.js $node, with a notice if it differs", async ({ file, runHash }) => {
    const { code, out, err } = await simulate(file);
    expect(code, err).toBe(0);
    expect(JSON.parse(out)).toMatchObject({ runHash: CORRECT_HASH });
    expect(err.includes(NOTICE), err).toBe(runHash !== CORRECT_HASH);
  });

  it("is refused with the option to add if the scenario names no encoding", async () => {
    const scenario = { format: "replicascope-scenario", version: 1, workload: { dataset: { file: "prices.csv" } } };
    const { code, err } = await simulate(JSON.stringify(scenario));
    expect(code).toBe(2);
    expect(err).toMatch(/is not UTF-8 text\..* add "encoding": "windows-1252" to workload\.dataset/);
  });
});
