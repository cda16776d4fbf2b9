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
});
