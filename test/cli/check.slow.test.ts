// Starts the `check` command as a process, and tests its input files and exit codes.
import { mkdtempSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { seconds } from "../../src/base/units.ts";
import { findScenario } from "../../src/cli/findScenario.ts";
import { runScenario } from "../../src/cli/headless.ts";
import { HistoryRecorder } from "../../src/cli/historyRecorder.ts";
import { runCommand } from "../support/commandLine.ts";
import { line, sequentialOperation } from "./checkHelpers.ts";

/** Returns the lines that `sim --history` would write. */
async function ownHistory(name: string): Promise<readonly string[]> {
  const found = await findScenario(name, { until: seconds(3) });
  if (!found.ok) throw new Error(found.problem);
  const lines: string[] = [];
  runScenario(found.value, [new HistoryRecorder((text) => lines.push(text)).observer]);
  return lines;
}

const run = (...args: readonly string[]) => runCommand("check", args);

describe("replicascope check", () => {
  it("points to sim if it is given a scenario", async () => {
    const { code, err } = await run(join(import.meta.dirname, "../../src/data/lessons/one-dead-machine.json"));
    expect(code).toBe(2);
    expect(err).toMatch(/is a scenario, not a history.*sim.*--history/);
  });

  it("unpacks a gzipped history, unless it is damaged or too large", async () => {
    const folder = mkdtempSync(join(tmpdir(), "history-"));
    const checkBytes = (name: string, bytes: Uint8Array) => {
      writeFileSync(join(folder, name), bytes);
      return run(join(folder, name));
    };
    const packed = gzipSync(
      [...sequentialOperation(0, "write", "1"), ...sequentialOperation(1, "read", "2")].join("\n"),
    );
    const megabyte = gzipSync(" ".repeat(1_000_000));
    try {
      const ended = await Promise.all([
        checkBytes("stale.edn.gz", packed),
        checkBytes("cut.gz", packed.subarray(0, -10)),
        checkBytes("large.gz", Buffer.concat(Array.from({ length: 81 }, () => megabyte))),
        checkBytes("store.zip", Buffer.from("PK\x03\x04\xff", "latin1")),
      ]);
      expect(ended).toMatchObject([
        { code: 1, out: expect.stringContaining("Not linearizable. Line 4: ") },
        { code: 2, err: expect.stringContaining("truncated or damaged") },
        { code: 2, err: expect.stringContaining("unpacked file is larger than 80 MB") },
        { code: 2, err: expect.stringContaining("compressed with zip") },
      ]);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });

  it("has an exit code for each verdict, and accepts a history from sim", async () => {
    const folder = mkdtempSync(join(tmpdir(), "history-"));
    const file = (name: string, lines: readonly string[]) => {
      writeFileSync(join(folder, name), lines.join("\n"));
      return join(folder, name);
    };
    const writes = Array.from({ length: 40 }, (_, at) => line(at, "invoke", "write", String(at)));
    const ends = writes.map((text) => text.replace("invoke", "ok"));
    const hard = [
      ...writes,
      ...["1", "2", "1", "2"].flatMap((value) => sequentialOperation(50, "read", value)),
      ...ends,
    ];
    const stale = [...sequentialOperation(0, "write", "1"), ...sequentialOperation(1, "read", "2")];
    const large = file("large.edn", []);
    truncateSync(large, 80_000_001);
    try {
      const ended = await Promise.all([
        run(file("own.jsonl", await ownHistory("two-am"))),
        run(file("stale.edn", stale)),
        run(join(folder, "none.edn")),
        run(file("hard.edn", hard), "--seconds", "0.1"),
        run(file("full.edn", sequentialOperation(1, "read", "2")), "--initial", "2"),
        run(folder),
        run(large),
        run(file("dead.edn", [line(0, "invoke", "write", "1"), line(0, "fail", "write", "1")])),
        run(file("long.edn", [`{:process 0 :type "${"a".repeat(10_000)}"}`])),
      ]);
      expect(ended).toMatchObject([
        { code: 0, out: expect.stringMatching(/^Linearizable: .*\n$/), err: "" },
        { code: 1, out: expect.stringContaining("Not linearizable. Line 4: "), err: "" },
        { code: 2, out: "", err: expect.stringContaining("none.edn cannot be read") },
        { code: 3, out: expect.stringContaining("Unknown: "), err: "" },
        { code: 0, out: expect.stringMatching(/^Linearizable/), err: "" },
        { code: 2, out: "", err: expect.stringContaining("cannot be read") },
        { code: 2, out: "", err: expect.stringContaining("larger than 80 MB") },
        { code: 3, out: expect.stringMatching(/^Unknown: nothing was answered/), err: "" },
        { code: 2, out: "", err: expect.stringMatching(/^.{1,400}\n$/) },
      ]);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});
