/** Every experiment, by its name. */
import { InputError } from "../ending.ts";
import { compare } from "./compare.ts";
import { electionDowntime } from "./electionDowntime.ts";
import type { Experiment } from "./experiment.ts";
import { lossOnFailover } from "./lossOnFailover.ts";
import { staleness } from "./staleness.ts";
import { writeLatency } from "./writeLatency.ts";

export const experiments: readonly Experiment[] = [electionDowntime, writeLatency, lossOnFailover, staleness, compare];

export function experimentNamed(name: string): Experiment {
  const found = experiments.find((experiment) => experiment.name === name);
  if (found === undefined) throw new InputError(`${JSON.stringify(name)}: there is no such experiment`);
  return found;
}
