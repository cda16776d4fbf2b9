// Tests that the search marks the answering replica, and changes nothing else on the stage.

import { act, screen, within } from "@testing-library/react";
import { beforeEach, expect, it } from "vitest";
import { seconds } from "../../../../../../src/base/units.ts";
import type { SearchComparison } from "../../../../../../src/model/protocol/search/searchComparison.ts";
import { healthyTrio, r1, r2, r3 } from "../../../../../support/frames.ts";
import { mockDesktopViewport } from "../../../../../support/mockViewport.ts";
import { renderApp } from "../../../../../support/renderApp.tsx";

beforeEach(mockDesktopViewport);

function buildComparison(alive: boolean): SearchComparison {
  const answers = [r1, r2, r3].map((replicaId) => ({ replicaId, alive, vectorCount: 0, neighbours: [] }));
  return { at: seconds(5), k: 3, trueNearest: [], answers, latestItems: [] };
}

const getStage = () => within(screen.getByRole("region", { name: "Stage" }));
const listPlaces = () =>
  [...document.querySelectorAll(".stage-replica, .stage-client")].map((one) => one.getAttribute("style"));

it("moves nothing when the search opens or shows a replica's own data", async () => {
  const { user, store } = await renderApp({ frame: healthyTrio, shows: "plain", comparison: buildComparison(true) });
  const places = listPlaces();
  expect(places).toHaveLength(6);
  await user.keyboard("/");
  await getStage().findByText("would answer");
  expect(listPlaces()).toEqual(places);
  act(() => store.getState().chooseSearchSource({ replicaId: r3 }));
  expect(getStage().queryByText("would answer")).toBeNull();
  expect(listPlaces()).toEqual(places);
});

it("has no badge when the client would get no answer", async () => {
  const { user, store } = await renderApp({ frame: healthyTrio, shows: "plain", comparison: buildComparison(true) });
  await user.keyboard("/");
  await getStage().findByText("would answer");
  act(() => store.patchState({ comparison: buildComparison(false) }));
  expect(getStage().queryByText("would answer")).toBeNull();
});
