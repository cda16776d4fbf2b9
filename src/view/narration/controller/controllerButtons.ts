/** The buttons that skip a wait or repair the controller, with or without shards. */

import { formatDuration } from "../../../base/formatTime.ts";
import { type Address, CONTROLLER } from "../../../base/ids.ts";
import { type Micros, seconds, timeBetween, toSeconds } from "../../../base/units.ts";
import type { ControllerFrame } from "../../../model/protocol/controller/controller.ts";
import { conditionOf, listOwnMembers } from "../../../model/protocol/controller/controllerMembers.ts";
import type { SkippableWait } from "../../store/controller/countdowns.ts";
import { createCommandButton } from "../storyButtons.ts";
import type { StoryButton } from "../storyTypes.ts";

const MAX_LABEL_SECONDS = 120;

/** Advances the run to just after the countdown ends. Fractions of a second would make the label flicker. */
export function createSkipButton(countdown: SkippableWait, now: Micros): StoryButton {
  const secondsLeft = countdown.endsAt > now ? Math.round(toSeconds(timeBetween(now, countdown.endsAt))) : 0;
  const span = formatDuration(
    seconds(secondsLeft > MAX_LABEL_SECONDS ? secondsLeft - (secondsLeft % 60) : secondsLeft),
  );
  return { label: secondsLeft > 0 ? `Skip ahead ${span}` : "Skip ahead", action: { kind: "skip", countdown } };
}

interface ControllerRepair {
  readonly step: StoryButton;
  readonly restartedAddress: Address;
}

/** The repairs of the whole controller, and of the members that no data machine brings back. */
export function listControllerRepairs(
  controller: Pick<ControllerFrame, "status" | "group">,
): readonly ControllerRepair[] {
  const { status, group } = controller;
  const recover = (restartedAddress: Address, isDown: boolean, name: string, target = {}): ControllerRepair => ({
    restartedAddress,
    step: isDown
      ? createCommandButton(`Restart ${name}`, { kind: "restartController", ...target })
      : createCommandButton(`Resume ${name}`, { kind: "resumeController", ...target }),
  });
  if (status !== "up") return [recover(CONTROLLER, status === "down", "the controller")];
  const repairs = listOwnMembers(group)
    .filter(({ ownStatus }) => ownStatus !== "up")
    .map(({ address, ownStatus, number }) =>
      recover(address, ownStatus === "down", `member #${number}`, { member: number }),
    );
  const needsRebuild =
    conditionOf(controller) === "noMajority" && group?.members.some((member) => member.status === "wiped");
  const rebuild = {
    restartedAddress: CONTROLLER,
    step: createCommandButton("Rebuild the controller", { kind: "restartController" }),
  };
  return needsRebuild ? [...repairs, rebuild] : repairs;
}
