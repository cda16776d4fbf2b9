// Keeps each finished run beside its logs, so that an interrupted batch can resume.
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Micros } from "../../../src/base/units.ts";
import type { RunResult } from "../rig/layout.ts";
import type { PlannedRun } from "./planBatch.ts";

export interface FinishedRun extends RunResult {
  readonly faultLength: Micros;
}

export class RunStore {
  readonly #folder: string;
  readonly #versions: object;

  /** A run of other `versions` of the servers or the client is a different run. */
  constructor(folder: string, versions: object) {
    this.#folder = folder;
    this.#versions = versions;
    mkdirSync(folder, { recursive: true });
  }

  /** The folder for the run's logs. */
  folderOf({ cell, seed, plan }: PlannedRun): string {
    const hash = createHash("sha256")
      .update(JSON.stringify([plan, this.#versions]))
      .digest("hex")
      .slice(0, 10);
    return join(this.#folder, `${plan.layout.database}-${cell.failure}-${seed}-${hash}`);
  }

  #fileOf(run: PlannedRun): string {
    return `${this.folderOf(run)}.json`;
  }

  read(run: PlannedRun): FinishedRun | undefined {
    return existsSync(this.#fileOf(run)) ? JSON.parse(readFileSync(this.#fileOf(run), "utf8")) : undefined;
  }

  /** An interruption leaves either the whole result or none. */
  save(run: PlannedRun, result: FinishedRun): void {
    writeFileSync(`${this.#fileOf(run)}.partial`, JSON.stringify(result));
    renameSync(`${this.#fileOf(run)}.partial`, this.#fileOf(run));
  }

  forget(run: PlannedRun): void {
    rmSync(this.#fileOf(run), { force: true });
  }
}
