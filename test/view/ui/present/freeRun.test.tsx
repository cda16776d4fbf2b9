// A run without a lesson in front of a class: its question and button, the keys of "What if", and a screen that stays on.
import { act, screen, waitFor, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it, onTestFinished, vi } from "vitest";
import { canSendToPhones } from "../../../../src/view/ui/customer/ToPhones.tsx";
import { stopPresenting } from "../../../../src/view/ui/layers.ts";
import "../../../../src/view/ui/present/Presentation.tsx";
import { keepScreenOn } from "../../../../src/view/ui/present/wakeLock.ts";
import { healthyTrio } from "../../../support/frames.ts";
import { renderApp } from "../../../support/renderApp.tsx";

async function presented() {
  // The tests' browser has `null` there, which no real one has.
  Object.defineProperty(navigator, "locks", { value: undefined, configurable: true });
  const page = await renderApp({ frame: healthyTrio });
  // People often begin to present while a replica has the focus.
  act(() =>
    screen
      .getAllByRole("button", { name: /\br1\b/ })
      .find((one) => one.closest(".stage-figure"))
      ?.focus(),
  );
  expect(document.activeElement?.closest(".stage-figure")).not.toBeNull();
  act(() => page.services.store.setState({ presents: true }));
  const panel = within(await screen.findByRole("region", { name: "Presentation" }));
  return { ...page, panel, user: userEvent.setup() };
}

it("keeps the question, and Enter presses its button", async () => {
  const { panel, user, session } = await presented();
  expect(panel.getByText("What is lost if one dies?")).toBeVisible();
  await user.keyboard("{Enter}");
  await waitFor(() => expect(session.commands).toMatchObject([{ kind: "crash" }]));
});

it("says what minus did", async () => {
  const { panel, user, session } = await presented();
  await user.keyboard("-");
  expect(await panel.findByText("“Saved” now comes after 1 of 3 copies, no longer after 2.")).toBeVisible();
  expect(session.commands).toMatchObject([{ kind: "setQuorum", writeQuorum: 1 }]);
});

it("leaves the page usable when the full screen ends behind the code of the room", async () => {
  const { services } = await presented();
  const { store } = services;
  const room = { line: "open", addresses: [], here: 0, isDoorOpen: true, showsCode: true } as const;
  act(() => store.setState(({ presenting }) => ({ presenting: presenting && { ...presenting, room } })));
  const stage = document.querySelector(".app-stage");
  expect(stage).toHaveAttribute("inert");
  expect(canSendToPhones(store.getState())).toBe(true);
  act(() => stopPresenting(services));
  expect.soft(stage).not.toHaveAttribute("inert");
  expect.soft(store.getState().presenting?.room?.showsCode).toBe(false);
  expect.soft(canSendToPhones(store.getState())).toBe(false);
});

it("keeps the screen on, asks again when the page is back in sight, and lets go at the end", async () => {
  const release = vi.fn(async () => undefined);
  const request = vi.fn(async () => ({ release }));
  vi.stubGlobal("navigator", { wakeLock: { request } });
  onTestFinished(() => void vi.unstubAllGlobals());
  const end = keepScreenOn();
  document.dispatchEvent(new Event("visibilitychange"));
  expect(request.mock.calls).toEqual([["screen"], ["screen"]]);
  end();
  await waitFor(() => expect(release).toHaveBeenCalledTimes(2));
  document.dispatchEvent(new Event("visibilitychange"));
  expect(request).toHaveBeenCalledTimes(2);
});
