/** The buttons that only stories about a controller need, with or without shards. */
import { between, type Micros, toSeconds } from "../../base/units.ts";
import type { Countdown } from "../../model/protocol/controller.ts";
import type { StoryButton } from "./storyTypes.ts";

const MAX_LABEL_SECONDS = 120;

/** Advances the run to just after the countdown ends. Fractions of a second would make the label flicker. */
export function createSkipButton(countdown: Countdown, now: Micros): StoryButton {
  const left = countdown.endsAt > now ? Math.round(toSeconds(between(now, countdown.endsAt))) : 0;
  const span = left > MAX_LABEL_SECONDS ? `${Math.floor(left / 60)} min` : `${left} s`;
  return { label: left > 0 ? `Skip ahead ${span}` : "Skip ahead", action: { kind: "skip", countdown } };
}
