// On a phone, notices go below the stage so that they do not cover a replica.
import { act, screen } from "@testing-library/react";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { healthyTrio } from "../../../../support/frames.ts";
import { mockPhoneViewport } from "../../../../support/mockViewport.ts";
import { renderApp } from "../../../../support/renderApp.tsx";

beforeEach(mockPhoneViewport);
afterEach(() => vi.restoreAllMocks());

describe("a notice on a phone", () => {
  it("appears outside the stage and can be dismissed", async () => {
    const { user, store } = await renderApp({ frame: healthyTrio, shows: "plain" });
    act(() => store.getState().notify("Started a new run.", "undo"));
    const card = screen.getByText("Started a new run.").closest(".stage-notes");
    expect(card?.closest(".stage")).toBeNull();
    await user.click(screen.getByRole("button", { name: "Dismiss this message" }));
    expect(screen.queryByText("Started a new run.")).toBeNull();
  });

  it("shows only its first sentence beside Undo, unless every sentence matters", async () => {
    const { store } = await renderApp({ frame: healthyTrio, shows: "plain" });
    const card = () => screen.getByRole("group", { name: "Message" });
    act(() => store.getState().notify("Opened a run. Your run is kept.", "undo"));
    expect(card().querySelector("p .sr-only")?.textContent).toBe(" Your run is kept.");
    act(() => store.getState().notifyInFull("Opened a run. Its history differs.", "undo"));
    expect(card().querySelector("p")?.innerHTML).toBe("Opened a run. Its history differs.");
  });
});
