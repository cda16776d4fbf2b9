// Repeats the real experiments, and updates their table on the validation page:
//   npx tsx test/generate/writeCalibration.ts
import { readFileSync, writeFileSync } from "node:fs";
import { FAULT_TIMES, REAL_EXPERIMENTS, tabulateExperiment } from "../support/realExperiments.ts";
import { formatTable } from "./markdownTable.ts";
import { regenerateSections } from "./referenceSections.ts";

const PAGE = "docs/concepts/validation.md";

const calibration = formatTable(
  ["Preset", "Experiment", "Real outcome", "Real figures", "Simulated figures", "Same outcome"],
  REAL_EXPERIMENTS.map((experiment) => tabulateExperiment(experiment, FAULT_TIMES.map(experiment.simulate))),
);
writeFileSync(PAGE, regenerateSections(readFileSync(PAGE, "utf8"), { calibration }));
