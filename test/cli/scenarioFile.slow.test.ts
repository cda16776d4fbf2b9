// Compiles a sample program against the package's generated `Scenario` type.
import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";

const root = fileURLToPath(new URL("../..", import.meta.url));

const PROGRAM = `
import type { ScenarioFile } from "${join(root, "src").replaceAll("\\", "/")}/data/scenarios/schema.ts";
import type { Scenario } from "./scenario.d.ts";

type Changeable<T> = T extends string ? T : { -readonly [Key in keyof T]: Changeable<T[Key]> };
declare const checked: ScenarioFile;
declare const written: Changeable<Scenario>;
export const there: Scenario = checked;
export const back: ScenarioFile = written;

const head = { format: "replicascope-scenario", version: 1 } as const;
export const right: readonly Scenario[] = [
  { ...head, cluster: { mode: "quorum", electionTimeout: ["150ms", "300ms"] }, until: "3s" },
  { ...head, actions: [{ at: "1s", do: "pause", replica: "leader", lasts: "2s" }] },
  { ...head, workload: { hedgeAfter: "0s", maxInFlight: 4 }, require: [{ "writes.lost": { min: 0, max: 1 } }] },
  { ...head, shards: { maxReplicasPerMachine: 4 }, actions: [{ do: "setHedgeAfter", hedgeAfter: "1s" }] },
  { ...head, actions: [{ do: "randomFaults", fault: "crash" }] },
];
export const read: readonly (number | undefined)[] = [there.workload?.maxInFlight, there.shards?.maxReplicasPerMachine];
export const wrong: readonly Scenario[] = [
  // @ts-expect-error
  { ...head, cluster: { mode: "qourum" } },
  // @ts-expect-error
  { ...head, clutser: {} },
  // @ts-expect-error
  { ...head, workload: { maxOpen: 4 } },
  // @ts-expect-error
  { ...head, actions: [{ at: "1s", do: "pause", replica: "leader", last: "2s" }] },
  // @ts-expect-error
  { format: "replicascope-scenario" },
];
`;

describe("the generated Scenario type", () => {
  it("matches the schema and rejects invalid scenarios", () => {
    const folder = mkdtempSync(join(tmpdir(), "scenario-type-"));
    try {
      const generator = ["--import=tsx", "src/cli/writeScenarioFile.ts"];
      writeFileSync(
        join(folder, "scenario.d.ts"),
        execFileSync(process.execPath, generator, { cwd: root, maxBuffer: 1 << 26 }),
      );
      writeFileSync(join(folder, "program.ts"), PROGRAM);
      const config = {
        extends: join(root, "tsconfig.json"),
        compilerOptions: { types: [] },
        include: [],
        files: ["program.ts"],
      };
      writeFileSync(join(folder, "tsconfig.json"), JSON.stringify(config));
      const compiler = join(root, "node_modules", "typescript", "bin", "tsc");
      const { status, stdout } = spawnSync(process.execPath, [compiler, "--noEmit", "--checkers", "1", "-p", folder], {
        encoding: "utf8",
      });
      expect({ status, stdout }).toEqual({ status: 0, stdout: "" });
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});
