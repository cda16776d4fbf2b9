/**
 * A run whose scenario is written while it runs, so that a fault can name whichever replica leads at that moment. The
 * run takes only commands that were compiled from the scenario, so the finished file repeats it exactly.
 */
import { assertDefined } from "../base/assert.ts";
import { addTime, type Micros, micros, NEVER, seconds, ZERO } from "../base/units.ts";
import { datasetByName } from "../data/datasets/dataset.ts";
import { serializeDuration } from "../data/formats/duration.ts";
import type { EncodedAction } from "../data/scenarios/actions/actionSchema.ts";
import { compileScenario } from "../data/scenarios/scenario.ts";
import type { ScenarioFile } from "../data/scenarios/schema.ts";
import type { Run } from "../model/cluster/run.ts";
import { createRun } from "../model/history/replay.ts";
import { MINIMAL_MONITORING } from "../model/observers/monitor.ts";
import { listWriteStalls } from "../model/observers/writes/writeStalls.ts";
import type { RunConfig } from "../model/protocol/config/config.ts";
import { readRequests } from "../model/report/clientMeter.ts";
import { runInBatches } from "../model/shards/batchedRun.ts";
import { ShardedRun } from "../model/shards/shardedRun.ts";
import { configOfSetup, scenarioOfSetup } from "./clusterSetup.ts";
import { chooseSettlingTime } from "./drillTiming.ts";
import type { ClusterSetup } from "./drillTypes.ts";

const POLL_INTERVAL = seconds(1);

interface Presentation {
  readonly title: string;
  readonly about: string;
  readonly view: { readonly at: Micros; readonly speed: number };
}

export class ScriptedRun {
  readonly config: RunConfig;
  readonly run: Run;
  readonly #file: ScenarioFile;
  readonly #actions: EncodedAction[] = [];
  #now = ZERO;
  #writesEndAt = NEVER;
  #routine: { at: Micros; readonly interval: Micros; readonly work: () => void } | undefined;

  constructor(setup: ClusterSetup, seed: number) {
    this.config = configOfSetup(setup, seed);
    this.#file = { ...scenarioOfSetup(setup), seed };
    this.run = createRun(this, datasetByName(this.config.workload.dataset), MINIMAL_MONITORING);
  }

  get now(): Micros {
    return this.#now;
  }

  /** Makes every later wait call `work` at the time `at`, and then after each `interval`. */
  repeat(at: Micros, interval: Micros, work: () => void): void {
    this.#routine = { at, interval, work };
  }

  /** Ends the writes, and the reads by id that could repair an item, unless they have ended. Searches go on. */
  stopWritesAt(at: Micros): void {
    if (this.#actions.every((action) => action.do !== "setRates")) this.#writesEndAt = at;
  }

  wait(duration: Micros): void {
    const [end, routine] = [addTime(this.#now, duration), this.#routine];
    while (routine !== undefined && routine.at <= end) {
      this.#advanceTo(routine.at);
      routine.work();
      routine.at = addTime(routine.at, routine.interval);
    }
    this.#advanceTo(end);
  }

  #advanceTo(time: Micros): void {
    const writesEndAt = this.#writesEndAt;
    if (writesEndAt <= time) {
      this.#writesEndAt = NEVER;
      this.#advanceTo(writesEndAt);
      this.act({ do: "setRates", writesPerSecond: 0, readsPerSecond: 0 });
    }
    this.#now = time;
    if (this.run instanceof ShardedRun) runInBatches(this.run, this.#now);
    else this.run.runUntil(this.#now);
  }

  /** Advances until `isBusy` returns false, but by no more than `limit`. */
  waitWhile(isBusy: () => boolean, limit: Micros): void {
    const end = addTime(this.#now, limit);
    while (this.#now < end && isBusy()) this.wait(POLL_INTERVAL);
  }

  /** Lets the cluster recover from a repair, and waits up to `limit` longer for writes to resume. */
  settle(limit: Micros): void {
    this.wait(chooseSettlingTime(this.config));
    this.waitWhile(() => listWriteStalls(readRequests(this.run)).length > 0, limit);
  }

  /** Adds actions at the current time, and carries them out. They must not use `for` or `every`. */
  act(...actions: readonly EncodedAction[]): void {
    const at = serializeDuration(this.#now);
    this.#actions.push(...actions.map((action) => ({ at, ...action })));
    const compiled = compileScenario(
      { ...this.#file, actions: this.#actions },
      { until: addTime(this.#now, micros(1)) },
    );
    if (!compiled.ok) throw new Error(`The drill wrote an invalid scenario: ${compiled.problem}`);
    const { commands } = compiled.value;
    for (let index = this.run.commands.length; index < commands.length; index += 1)
      this.run.applyCommand(assertDefined(commands[index], "a command"));
  }

  /** The scenario file of the run so far. */
  toScenario({ title, about, view }: Presentation): ScenarioFile {
    const { format, version, ...sections } = this.#file;
    return {
      format,
      version,
      title,
      about,
      ...sections,
      view: { at: serializeDuration(view.at), speed: view.speed },
      actions: [...this.#actions],
      until: serializeDuration(this.#now),
    };
  }
}
