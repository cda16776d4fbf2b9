// The toolbar's verdict is not green once clients have received wrong search results.
import { act } from "@testing-library/react";
import { expect, it } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { createAnswerCounts } from "../../../../../src/model/observers/search/answerCounts.ts";
import { countAnswer } from "../../../../../src/model/shards/scatterGather.ts";
import { renderApp } from "../../../../support/renderApp.tsx";
import {
  captureShardedFrame,
  createMonitoredShardedRun,
  shardedTestConfig,
} from "../../../../support/shardedClusters.ts";
import { tinyDataset } from "../../../../support/tinyDataset.ts";
import { getVerdict } from "../../../../support/toolbar.ts";

it("counts the stale and the partial results of a sharded cluster", async () => {
  const frame = captureShardedFrame(createMonitoredShardedRun(shardedTestConfig(1), tinyDataset));
  const { emit } = await renderApp({ frame, shows: "plain" });
  expect(getVerdict()).toHaveAttribute("data-state", "intact");
  await emit({
    ...frame,
    sharded: {
      ...assertDefined(frame.sharded, "shards"),
      searchCounts: { right: 9, wrong: 6, inexact: 4, partial: 1, none: 0 },
    },
  });
  expect(getVerdict()).toHaveTextContent("2 stale results, 1 partial result, nothing lost");
  expect(getVerdict()).toHaveAttribute("data-state", "failed");
});

it("counts the misses of an approximate index without a warning", async () => {
  const { store } = await renderApp();
  act(() => store.patchState({ searchQuality: { ...createAnswerCounts().counts, wrong: 4, skipped: 4 } }));
  expect(getVerdict()).toHaveTextContent("4 inexact results, nothing lost");
  expect(getVerdict()).toHaveAttribute("data-state", "counted");
});

it("takes a sharded result for inexact only if approximation explains every missing item", () => {
  const none = { right: 0, wrong: 0, inexact: 0, partial: 0, none: 0 };
  const count = (...reasons: string[]) =>
    countAnswer(none, { outcome: "whole", neighbours: [], missing: reasons.map((why) => ({ why })) } as never);
  expect(count()).toEqual({ ...none, right: 1 });
  expect(count("skipped", "notAsked")).toEqual({ ...none, wrong: 1, inexact: 1 });
  expect(count("skipped", "missing")).toEqual({ ...none, wrong: 1 });
});
