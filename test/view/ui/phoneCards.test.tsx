// On a phone messages stand under the figure: on it they would lie on a server.
import { act, screen } from "@testing-library/react";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { healthyTrio } from "../../support/frames.ts";
import { beOnPhone } from "../../support/phone.ts";
import { renderApp } from "../../support/renderApp.tsx";

beforeEach(beOnPhone);
afterEach(() => vi.restoreAllMocks());

describe("the card of the moment on a phone", () => {
  it("is a message between the figure and the next step, and goes when it is dismissed", async () => {
    const { user, store } = await renderApp({ frame: healthyTrio, shows: "plain" });
    act(() => store.getState().notify("Another run started.", "undo"));
    const card = screen.getByText("Another run started.").closest(".stage-notes");
    expect(card?.closest(".stage")).toBeNull();
    await user.click(screen.getByRole("button", { name: "Dismiss this message" }));
    expect(screen.queryByText("Another run started.")).toBeNull();
  });
});
