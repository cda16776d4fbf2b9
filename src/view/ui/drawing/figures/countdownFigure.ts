/** A labelled bar for a timeout that will run out unless something is repaired. */
import type { Micros } from "../../../../base/units.ts";
import type { Countdown } from "../../../../model/protocol/controller/controller.ts";
import type { CountdownBox } from "../../../layout/controller/controllerPlacement.ts";
import { describeCountdown } from "./controllerText.ts";
import { appendHtml, writeAttribute, writeBox, writeStyle, writeText } from "./domUpdates.ts";

export function createCountdownFigure(parent: Element) {
  const element = appendHtml(parent, "div", "stage-timeout", { role: "timer" });
  const [subject, time] = [appendHtml(element, "span", ""), appendHtml(element, "span", "")];
  const bar = appendHtml(appendHtml(element, "div", "stage-timeout-bar"), "div", "");

  /** Shows the soonest of the countdowns that belong to `box`. */
  const draw = (box: CountdownBox, countdowns: readonly Countdown[], now: Micros) => {
    const { kind, replicas, isLarge } = box;
    writeBox(element, box);
    writeAttribute(element, "data-large", isLarge ? "" : undefined);
    const nextCountdown = countdowns.find(
      (countdown) => countdown.kind === kind && replicas.includes(countdown.replicaId),
    );
    if (nextCountdown === undefined) return;
    const text = describeCountdown(nextCountdown, now, replicas.length - 1);
    writeText(subject, `${text.subject} `);
    writeText(time, text.time);
    writeStyle(bar, "width", `${Math.round(200 * text.fraction) / 2}%`);
  };

  return { element, draw };
}
