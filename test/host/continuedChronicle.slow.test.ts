// Records a long run span by span, as the message diagram does during playback.
import { expect, it } from "vitest";
import { addTime, seconds, ZERO } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { Checkpointer } from "../../src/host/checkpointer.ts";
import { EventHistoryReader } from "../../src/host/eventHistory.ts";
import { systemClock } from "../../src/host/realClock.ts";
import type { ChronicleEvent } from "../../src/model/protocol/events/chronicle.ts";
import { compileInputs } from "../support/compileInputs.ts";
import { chronicleOf } from "../support/controllerChronicles.ts";

it("gives the same events after its recorder has been replaced by a copy of the checkpointer's run", async () => {
  const actions = [{ at: "24s", do: "crash", replica: "r1", for: "2s" }];
  const inputs = compileInputs({ cluster: { replicas: 9 }, workload: { writesPerSecond: 40 }, actions });
  const dataset = datasetByName("products");
  const checkpointer = new Checkpointer(inputs, dataset, systemClock);
  const reader = new EventHistoryReader(checkpointer, dataset, systemClock, 0);
  const end = seconds(30);
  const events: ChronicleEvent[] = [];
  for (let from = ZERO; from < end; from = addTime(from, seconds(1))) {
    const to = await checkpointer.read(addTime(from, seconds(1)), ({ at }) => at);
    events.push(...(await reader.record({ from, to, limit: 100_000 }, to)).events);
  }
  expect(events.length).toBeGreaterThan(35_000);
  const outline = (list: typeof events) =>
    list.map(({ id, at, actor, status }) => JSON.stringify([id, at, actor, status]));
  expect(outline(events)).toEqual(outline([...chronicleOf(inputs, end).events]));
});
