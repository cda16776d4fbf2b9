/** Computes one run of a turn, and reads its measures after each step. Phones, the page and the command all call this. */
import { after, micros } from "../../base/units.ts";
import type { DatasetContent } from "../protocol/dataset.ts";
import type { RunInputs } from "../protocol/session.ts";
import type { TurnGauging, TurnOutcome } from "../protocol/turn.ts";
import { gaugesOf } from "../watch/gauges.ts";
import { MEASURED } from "../watch/monitor.ts";
import { newRun, replay } from "./replay.ts";

export function turnOutcome(inputs: RunInputs, dataset: DatasetContent, gauging: TurnGauging): TurnOutcome {
  const { measures, from, step, steps } = gauging;
  const instant = (passed: number) => after(from, micros(passed * step));
  const run = newRun(inputs, dataset, MEASURED);
  const span = { from, to: instant(steps) };
  const gauges = gaugesOf(
    run.state,
    measures.map(({ of }) => ({ measure: { of }, span })),
  );
  const readings = Array.from({ length: steps + 1 }, (_, passed) => {
    replay(inputs, dataset, instant(passed), run);
    return gauges.map((gauge) => gauge.read() ?? 0);
  });
  return { readings, hash: run.hash() };
}
