/** The outline of the in-sync set. Screen readers get the set from the names of the controller and the replicas. */

import type { InSyncLabel, InSyncOutline } from "../../../layout/controller/controllerOverlays.ts";
import { centreOf } from "../../../layout/geometry.ts";
import { appendHtml, appendSvg, writeBox, writeText } from "./domUpdates.ts";

const LABELS: Readonly<Record<InSyncLabel["labelLength"], string>> = {
  sentence: "in-sync set: a write waits for all of these",
  name: "in-sync set",
  short: "in sync",
};

export function createInSyncFigure(drawing: Element, labels: Element) {
  const areas = appendSvg(drawing, "g");
  const names = appendHtml(labels, "div", "strong muted");
  const draw = (outline: InSyncOutline | undefined) => {
    areas.replaceChildren();
    names.replaceChildren();
    for (const area of outline?.areas ?? [])
      appendSvg(areas, "path", "stage-in-sync", {
        d: `M${area.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`).join("L")}Z`,
      });
    for (const label of outline?.labels ?? []) {
      const name = appendHtml(names, "span", "stage-label stage-in-sync-name", { "data-wording": label.labelLength });
      writeText(name, LABELS[label.labelLength]);
      writeBox(name, centreOf(label));
    }
  };
  return { draw };
}
