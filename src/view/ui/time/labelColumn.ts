import { LANES } from "../../layout/timeRows.ts";
import { writeText } from "../draw/svg.ts";
import { type LaneText, laneTexts, type Reading } from "./reading.ts";

/**
 * Returns a function that writes the values of a reading into the column beside the time axis, and `band` beside the
 * band of leaders. Values of the past are underlined.
 */
export function labelColumn(root: HTMLElement) {
  const rows = (["band", ...LANES] as const).map((name) => ({
    name,
    value: root.querySelector(`[data-row="${name}"] dd`),
    owner: root.querySelector(`[data-row="${name}"] span`),
  }));
  return (reading: Reading, band: string, isPast: boolean) => {
    const lanes = laneTexts(reading);
    for (const { name, value, owner } of rows) {
      const text: LaneText = name === "band" ? { value: band } : lanes[name];
      if (value !== null) writeText(value, text.value);
      if (owner !== null) writeText(owner, text.owner ?? "");
    }
    root.toggleAttribute("data-past", isPast);
    root.toggleAttribute("data-lagging", (reading.lag?.value ?? 0) > 0);
  };
}
