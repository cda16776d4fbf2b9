/** The arc around the leader on a map of regions, which shows how long a write waits for its copies. */
import { micros } from "../../../base/units.ts";
import type { Frame } from "../../../model/protocol/frame.ts";
import type { StageLayout } from "../../layout/stageLayout.ts";
import { waitArc } from "../../layout/waitArc.ts";
import { distanceWords } from "../../store/format.ts";
import { leaderIn } from "./replicaStory.ts";
import { append, show, write, writeAll, writeText } from "./svg.ts";

/** Room for the words at the arc, and for its time alone. */
const LABEL = { long: 136, terse: 62 };

/** Adds to `parent` the arc for the time of a write. Links and replicas are added later, and so are above it. */
export function waitFigure(parent: Element) {
  const element = append(parent, "g");
  const line = append(element, "path", "", { "stroke-width": 2.5 });
  const text = append(element, "text", "bold centred");
  let shown: { readonly layout: StageLayout; readonly key: string } | undefined;

  const draw = (layout: StageLayout, frame: Frame) => {
    const leader = layout.mapScale === undefined ? undefined : leaderIn(frame);
    const { mode, writeQuorum } = frame.config.cluster;
    const key = `${leader} ${mode} ${writeQuorum}`;
    if (shown?.layout === layout && shown.key === key) return;
    shown = { layout, key };
    const { isTerse } = layout.sizes;
    const room = isTerse ? LABEL.terse : LABEL.long;
    const arc = leader === undefined ? undefined : waitArc(layout, frame.config, leader, room);
    show(element, arc !== undefined);
    if (arc === undefined) return;
    const { from, to, radius, label, copies, waits } = arc;
    write(line, "d", `M${from.x} ${from.y}A${radius} ${radius} 0 0 1 ${to.x} ${to.y}`);
    writeAll(text, { x: label.x, y: label.y });
    const price = distanceWords(micros(waits));
    writeText(text, isTerse ? price : `W ${copies} waits ${price}`);
  };
  return { draw };
}
