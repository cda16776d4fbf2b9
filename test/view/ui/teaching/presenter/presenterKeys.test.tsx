// Presenter keys take precedence, except on a diagram element focused with the keyboard.
import { act, screen } from "@testing-library/react";
import { expect, it, onTestFinished } from "vitest";
import type { PresenterButton } from "../../../../../src/view/store/lessons/lectureState.ts";
import { installPresenterKeys } from "../../../../../src/view/ui/teaching/presenter/presenterKeys.ts";
import { healthyTrio } from "../../../../support/frames.ts";
import { renderStage } from "../../../../support/renderStage.tsx";

it("arrow keys move between focused replicas, while Page Down still advances the lecture", async () => {
  const { user } = await renderStage({ frame: healthyTrio });
  const presses: PresenterButton[] = [];
  onTestFinished(
    installPresenterKeys({ isBlack: () => false, onPress: (press) => presses.push(press), onKey: () => false }),
  );
  await user.keyboard("{ArrowRight}");
  expect(presses).toEqual(["next"]);

  await user.tab();
  act(() => screen.getByRole("button", { name: /^replica r1/ }).focus());
  await user.keyboard("{ArrowRight}");
  expect(screen.getByRole("button", { name: /^replica r2/ })).toHaveFocus();
  expect(presses).toEqual(["next"]);
  await user.keyboard("{PageDown}");
  expect(presses).toEqual(["next", "next"]);
});

it("advances the lecture when the page, and not the user, has focused the stage", async () => {
  const { user } = await renderStage({ frame: healthyTrio });
  const presses: PresenterButton[] = [];
  onTestFinished(
    installPresenterKeys({ isBlack: () => false, onPress: (press) => presses.push(press), onKey: () => false }),
  );
  for (const key of [" ", "{Enter}", "{ArrowRight}"]) {
    act(() => screen.getByRole("button", { name: /^replica r1/ }).focus());
    await user.keyboard(key);
  }
  expect(presses).toEqual(["next", "next", "next"]);
  expect(screen.queryByRole("menu")).toBeNull();
});
