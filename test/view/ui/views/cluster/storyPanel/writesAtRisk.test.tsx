// The counter and the toolbar's verdict while acknowledged writes exist only on a replica that a failover would replace.
import { act, screen } from "@testing-library/react";
import { expect, it } from "vitest";
import { replicaId } from "../../../../../../src/base/ids.ts";
import { renderApp } from "../../../../../support/renderApp.tsx";
import { getVerdict, openCounts } from "../../../../../support/toolbar.ts";

it("counts stranded writes in amber, and turns green again once they are safe", async () => {
  const { emit, user } = await renderApp();
  const verdict = getVerdict();
  await openCounts(user);
  await emit({ stranded: { count: 21, holders: [replicaId(1)] } });
  expect(screen.getByRole("button", { name: /^21 at risk only on r1/ })).toHaveClass("warning");
  expect(verdict).toHaveTextContent("21 writes at risk");
  expect(screen.queryByText("nothing lost")).toBeNull();
  await emit({ stranded: undefined });
  expect(screen.getByText("nothing lost")).toBeVisible();
});

it("is not green beside a headline that warns of a loss", async () => {
  const { store, user } = await renderApp();
  act(() => store.patchState({ shownStory: { headline: "", reason: "", warnsOfLoss: true } }));
  expect(screen.getByRole("status", { name: "Guarantees: 0 writes at risk" })).toBeInTheDocument();
  expect((await openCounts(user)).getByText("so far").parentElement).toHaveClass("warning");
});
