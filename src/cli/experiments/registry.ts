/** The list of available experiments. */
import { InputError } from "../exit.ts";
import { compareExperiment } from "./compare.ts";
import { electionDowntime } from "./electionDowntime.ts";
import type { Experiment } from "./experiment.ts";
import { lossOnFailover } from "./lossOnFailover.ts";
import { staleness } from "./staleness.ts";
import { writeLatency } from "./writeLatency.ts";

export const experiments: readonly Experiment[] = [
  electionDowntime,
  writeLatency,
  lossOnFailover,
  staleness,
  compareExperiment,
];

export function getExperiment(name: string): Experiment {
  const match = experiments.find((experiment) => experiment.name === name);
  if (match === undefined) throw new InputError(`${JSON.stringify(name)}: unknown experiment`);
  return match;
}
