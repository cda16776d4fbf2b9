// The keys of a lecture come first, but not on a figure that the keyboard has reached.
import { act, screen } from "@testing-library/react";
import { expect, it, onTestFinished } from "vitest";
import type { Press } from "../../../../src/view/store/presenting.ts";
import { listenToClicker } from "../../../../src/view/ui/present/clicker.ts";
import { healthyTrio } from "../../../support/frames.ts";
import { renderStage } from "../../../support/renderApp.tsx";

it("arrow keys walk from a replica to the next one, and Page Down still goes on with the lecture", async () => {
  const { user } = await renderStage({ frame: healthyTrio });
  const presses: Press[] = [];
  onTestFinished(
    listenToClicker({ isBlack: () => false, onPress: (press) => presses.push(press), onKey: () => false }),
  );
  await user.keyboard("{ArrowRight}");
  expect(presses).toEqual(["next"]);

  act(() => screen.getByRole("button", { name: /^server r1/ }).focus());
  await user.keyboard("{ArrowRight}");
  expect(screen.getByRole("button", { name: /^server r2/ })).toHaveFocus();
  expect(presses).toEqual(["next"]);
  await user.keyboard("{PageDown}");
  expect(presses).toEqual(["next", "next"]);
});
