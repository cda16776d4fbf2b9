// Tests presenting a run without a lesson: the ordinary controls, the black screen and the wake lock.
import { act, screen, waitFor, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it, onTestFinished, vi } from "vitest";
import { canSendToPhones } from "../../../../../src/view/ui/shell/panels/search/SendToPhonesButton.tsx";
import "../../../../../src/view/ui/teaching/presenter/Presentation.tsx";
import { keepScreenOn } from "../../../../../src/view/ui/teaching/presenter/wakeLock.ts";
import { healthyTrio } from "../../../../support/frames.ts";
import { renderApp } from "../../../../support/renderApp.tsx";

async function presented() {
  // The test DOM sets `navigator.locks` to null, which no real browser does.
  Object.defineProperty(navigator, "locks", { value: undefined, configurable: true });
  const page = await renderApp({ frame: healthyTrio });
  // Users often begin to present while a replica has the focus.
  act(() =>
    screen
      .getAllByRole("button", { name: /\br1\b/ })
      .find((one) => one.closest(".stage-figure"))
      ?.focus(),
  );
  expect(document.activeElement?.closest(".stage-figure")).not.toBeNull();
  act(() => page.services.store.getState().startPresenting());
  const panel = within(await screen.findByRole("region", { name: "Presentation" }));
  await waitFor(() => expect(page.services.store.getState().lecture).toBeDefined());
  return { ...page, panel, user: userEvent.setup() };
}

it("keeps the story's question, the modes and the ordinary shortcuts", async () => {
  const { panel, user, session } = await presented();
  expect(screen.getByText("What is lost if one dies?")).toBeVisible();
  expect(screen.getByLabelText("Replication mode")).toBeVisible();
  expect(await panel.findByRole("button", { name: "End the presentation" })).toBeVisible();
  await user.keyboard("k");
  await waitFor(() => expect(session.commands).toMatchObject([{ kind: "crash" }]));
  await user.keyboard("p");
  expect(await screen.findByRole("heading", { name: "Partition the network" })).toBeVisible();
});

it("ignores shortcuts behind the black screen", async () => {
  const { user, session } = await presented();
  await user.keyboard("bk");
  expect(document.querySelector(".app-time")).toHaveAttribute("inert");
  await user.keyboard("{PageDown}");
  expect(document.querySelector("[inert]")).toBeNull();
  expect(session.commands).toEqual([]);
});

it("leaves the page usable if the presentation ends while the QR code is shown", async () => {
  const { services } = await presented();
  const { store } = services;
  const classSession = { connection: "open", addresses: [], phoneCount: 0, isDoorOpen: true, showsCode: true } as const;
  act(() => store.patchState(({ lecture }) => ({ lecture: lecture && { ...lecture, classSession } })));
  const stage = document.querySelector(".app-stage");
  expect(stage).toHaveAttribute("inert");
  expect(canSendToPhones(store.getState())).toBe(true);
  act(() => services.store.getState().stopPresenting());
  expect.soft(stage).not.toHaveAttribute("inert");
  expect.soft(store.getState().lecture?.classSession?.showsCode).toBe(false);
  expect.soft(canSendToPhones(store.getState())).toBe(false);
});

it("requests a wake lock, renews it when the page becomes visible, and releases it at the end", async () => {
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
