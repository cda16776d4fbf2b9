// A leaderless replica's lag is the age of the oldest write that it has missed.
import { expect, it } from "vitest";
import { clientId, replicaId } from "../../../../src/base/ids.ts";
import { micros, millis, seconds, toSeconds } from "../../../../src/base/units.ts";
import type { InlineRun } from "../../../../src/model/cluster/inlineRun.ts";
import { monitorOf } from "../../../../src/model/observers/monitor.ts";
import { createQuietShop, writePrice } from "../../../support/priceConflict.ts";

const R5 = replicaId(5);

function measureLagSeconds({ state }: InlineRun): number {
  return toSeconds(micros(monitorOf(state).lanesAt(state, state.now).lag.at(-1) ?? -1));
}

function writeTenPerSecond(run: InlineRun, count: number): void {
  for (let euros = 1; euros <= count; euros += 1) {
    writePrice(run, clientId(1), euros);
    run.runFor(millis(100));
  }
}

it.each([2, 80])("grows from the first of %i missed writes of one product, until they are repaired", (count) => {
  const run = createQuietShop();
  run.command({ kind: "isolate", replicaId: R5 });
  writeTenPerSecond(run, count);
  expect(measureLagSeconds(run)).toBeCloseTo(count / 10, 1);
  run.command({ kind: "heal" });
  run.runFor(seconds(3));
  expect(measureLagSeconds(run)).toBe(0);
});

it("stays at the delay of a distant replica that is always a few writes behind", () => {
  const run = createQuietShop({ antiEntropy: false, hintedHandoff: false });
  const quality = { ...run.state.config.network.quality, latency: { kind: "constant", value: millis(350) } } as const;
  run.command({ kind: "setLink", from: replicaId(1), to: R5, quality });
  writeTenPerSecond(run, 30);
  expect(measureLagSeconds(run)).toBeCloseTo(0.3, 1);
});
