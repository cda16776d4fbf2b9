/** Writes metric values into the column beside the timeline, outside React. */
import { millis } from "../../../../base/units.ts";
import { LANES } from "../../../layout/timeline/timelineRows.ts";
import { writeText } from "../../drawing/figures/domUpdates.ts";
import { formatLaneValues, type LaneText, type LaneValues } from "../../drawing/timeAxis/laneValues.ts";

/** A healthy cluster stays below this lag. */
const ORDINARY_LAG_MICROS: number = millis(100);

/** Returns the update function. `texts` are for the rows above the lanes, and `isPast` underlines the values. */
export function createLabelUpdater(root: HTMLElement) {
  const rows = (["band", "outages", ...LANES] as const).map((name) => ({
    name,
    value: root.querySelector(`[data-row="${name}"] dd`),
    replicaLabel: root.querySelector(`[data-row="${name}"] span`),
  }));
  return (values: LaneValues, texts: Readonly<Record<"band" | "outages", string>>, isPast: boolean) => {
    const lanes = formatLaneValues(values);
    for (const { name, value, replicaLabel } of rows) {
      const text: LaneText = name === "band" || name === "outages" ? { value: texts[name] } : lanes[name];
      if (value !== null) writeText(value, text.value);
      if (replicaLabel !== null) writeText(replicaLabel, text.replicaName ?? "");
    }
    root.toggleAttribute("data-past", isPast);
    root.toggleAttribute("data-lagging", (values.lag?.value ?? 0) > ORDINARY_LAG_MICROS);
  };
}
