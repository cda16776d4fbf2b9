import { expect, it } from "vitest";
import { replicaIds } from "../../src/base/ids.ts";
import { NEVER, seconds } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { systemClock } from "../../src/host/realClock.ts";
import { findStep } from "../../src/host/stepSearch.ts";
import { capturePosition, type Run } from "../../src/model/cluster/run.ts";
import { Timeline } from "../../src/model/history/checkpointTimeline.ts";
import { StepTracer } from "../../src/model/observers/steps/stepTracer.ts";
import { compileInputs } from "../support/compileInputs.ts";

it("finds the previous step when no step follows the last checkpoint", async () => {
  const actions = replicaIds(3).map((id) => ({ at: "500ms", do: "crash", replica: `r${id}` }));
  const inputs = compileInputs({ workload: { dataset: "colours" }, actions });
  const dataset = datasetByName("colours");
  const timeline = new Timeline(inputs, dataset, 1);
  const replay = timeline.replayTo(seconds(1));
  replay.advance();
  timeline.checkpointIfDue(replay.run);
  expect(timeline.size.checkpoints).toBe(1);
  const watch = (run: Run) => {
    const tracer = new StepTracer(run, { shard: 0 });
    return () => tracer.read();
  };
  const shown = { ...capturePosition(replay.run), at: seconds(2) };
  const step = await findStep(
    { timeline, watch },
    { dataset, clock: systemClock, shown, direction: "back", limit: NEVER },
  );
  expect(step).toMatchObject({ at: seconds(0.5), isFault: true, facts: { length: 3 } });
});
