// Keeps each finished run beside its logs, so that an interrupted batch can resume.
import { createHash } from "node:crypto";
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import type { Micros } from "../../../src/base/units.ts";
import type { RunResult } from "../rig/layout.ts";
import type { PlannedRun } from "./planBatch.ts";

export interface FinishedRun extends RunResult {
  readonly faultLength: Micros;
  /** The repeat with a longer fault, if it confirmed that only the repair helps. */
  readonly longer?: FinishedRun;
}

function hash(value: unknown): string {
  return createHash("sha256").update(JSON.stringify(value)).digest("hex").slice(0, 8);
}

function nameRun({ cell, seed, plan }: PlannedRun): string {
  return `${plan.layout.database}-${cell.failure}-${seed}-${hash(plan)}`;
}

/** The code that a run's result depends on. */
export function readRigSource(): readonly string[] {
  return ["../rig/", "../adapters/"].flatMap((path) => {
    const folder = new URL(path, import.meta.url);
    const files = readdirSync(folder).filter((file) => !file.endsWith(".test.ts"));
    return files.toSorted().map((file) => readFileSync(new URL(file, folder), "utf8"));
  });
}

/** True if the run was ever started in this folder, with any versions and any outcome. */
export function wasAttempted(folder: string, run: PlannedRun): boolean {
  return existsSync(folder) && readdirSync(folder).some((file) => file.startsWith(nameRun(run)));
}

export class RunStore {
  readonly #folder: string;
  readonly #versionHash: string;

  /** A run of other `versions` of the servers, the client or the rig is a different run. */
  constructor(folder: string, versions: object) {
    this.#folder = folder;
    this.#versionHash = hash(versions);
    mkdirSync(folder, { recursive: true });
  }

  /** The folder for the run's logs. */
  folderOf(run: PlannedRun): string {
    return join(this.#folder, `${nameRun(run)}-${this.#versionHash}`);
  }

  #attemptsOf(run: PlannedRun): string {
    return `${this.folderOf(run)}.attempts`;
  }

  /** The result of a later attempt mentions this one, so that repeating a run cannot hide a bad outcome. */
  noteAttempt(run: PlannedRun, problem: string): void {
    appendFileSync(
      this.#attemptsOf(run),
      `An earlier attempt had no result: ${problem.replace(/\s+/g, " ").replace(/\.$/, "")}.\n`,
    );
  }

  #fileOf(run: PlannedRun): string {
    return `${this.folderOf(run)}.json`;
  }

  read(run: PlannedRun): FinishedRun | undefined {
    return existsSync(this.#fileOf(run)) ? JSON.parse(readFileSync(this.#fileOf(run), "utf8")) : undefined;
  }

  /** An interruption leaves either the whole result or none. */
  save(run: PlannedRun, result: FinishedRun): void {
    const attempts = existsSync(this.#attemptsOf(run))
      ? readFileSync(this.#attemptsOf(run), "utf8").trim().split("\n")
      : [];
    writeFileSync(`${this.#fileOf(run)}.partial`, JSON.stringify({ ...result, notes: [...result.notes, ...attempts] }));
    renameSync(`${this.#fileOf(run)}.partial`, this.#fileOf(run));
  }

  forget(run: PlannedRun): void {
    for (const file of [this.#fileOf(run), this.#attemptsOf(run)]) rmSync(file, { force: true });
  }
}
