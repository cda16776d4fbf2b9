// Tests when the next step is offered after an action on a paused run.
import { act, screen, waitFor } from "@testing-library/react";
import type { ReactNode } from "react";
import { expect, it } from "vitest";
import { ZERO } from "../../../../../src/base/units.ts";
import { dispatchCommand } from "../../../../../src/view/controllers/dispatchCommand.ts";
import { seekTo } from "../../../../../src/view/controllers/timeline/seek.ts";
import { selectOffersStep } from "../../../../../src/view/store/timeline/pendingActions.ts";
import { StageCards } from "../../../../../src/view/ui/shell/notices/StageCards.tsx";
import { SentSearchLinks } from "../../../../../src/view/ui/shell/panels/search/SentSearchLinks.tsx";
import StepBar from "../../../../../src/view/ui/views/parts/stepping/StepBar.tsx";
import { healthyTrio } from "../../../../support/frames.ts";
import { renderPart } from "../../../../support/renderPart.tsx";

async function renderAfterCommand(isPlaying: boolean, beside?: ReactNode) {
  const page = await renderPart(<StageCards />, { frame: { ...healthyTrio, isPlaying }, beside });
  expect(selectOffersStep(page.store.getState())).toBe(false);
  await act(() => dispatchCommand(page.services, { kind: "heal" }));
  return page;
}

const findNextStep = () => screen.findByRole("button", { name: "Next step" });
const queryNextStep = () => screen.queryByRole("button", { name: "Next step" });

it("offers steps until the run plays, and not again at the next pause", async () => {
  const { user, session, emit } = await renderAfterCommand(false);
  await user.click(await findNextStep());
  await user.click(await findNextStep());
  await waitFor(() => expect(session.steps).toBe(2));
  await user.click(screen.getByRole("button", { name: "Play from here" }));
  await waitFor(() => expect(session.frame.isPlaying).toBe(true));
  await emit();
  await emit({ isPlaying: false });
  expect(queryNextStep()).toBeNull();
});

it("withdraws the offer when the user seeks", async () => {
  const { services } = await renderAfterCommand(false);
  await findNextStep();
  await act(() => seekTo(services, ZERO));
  expect(queryNextStep()).toBeNull();
});

it("offers nothing after an action on a playing run", async () => {
  const { store, emit } = await renderAfterCommand(true);
  await emit({ isPlaying: false });
  expect(selectOffersStep(store.getState())).toBe(false);
});

it.each([
  ["the step buttons", <StepBar key="bar" />],
  ["a sent search", <SentSearchLinks key="search" isPending />],
])("leaves the next step to %s", async (_, beside) => {
  const { store } = await renderAfterCommand(false, beside);
  expect(selectOffersStep(store.getState())).toBe(false);
  expect(await findNextStep()).toBeVisible();
});
