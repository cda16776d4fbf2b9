/** Draws the arc around the leader on a region map that shows how long a write waits for its quorum. */
import { micros } from "../../../../base/units.ts";
import type { Frame } from "../../../../model/protocol/frame.ts";
import { layoutQuorumArc } from "../../../layout/network/quorumArc.ts";
import type { StageLayout } from "../../../layout/stage/stageLayout.ts";
import { formatLatency } from "../../../store/format.ts";
import { appendSvg, setVisible, writeAttribute, writeAttributes, writeText } from "./domUpdates.ts";
import { findLiveLeader } from "./replicaViewModel.ts";

/** Widths of the full label and of the duration alone. */
const LABEL_WIDTHS = { long: 136, terse: 62 };

/** Adds to `parent` the arc for the time of a write. Links and replicas are added later, and so are above it. */
export function createQuorumArcFigure(parent: Element) {
  const element = appendSvg(parent, "g");
  const line = appendSvg(element, "path", "", { "stroke-width": 2.5 });
  const text = appendSvg(element, "text", "bold centred");
  let lastDrawn: { readonly layout: StageLayout; readonly key: string } | undefined;

  const draw = (layout: StageLayout, frame: Frame) => {
    const leader = layout.mapScale === undefined ? undefined : findLiveLeader(frame);
    const { mode, writeQuorum } = frame.config.cluster;
    const awaitedIds = frame.replicas.find(({ replicaId }) => replicaId === leader)?.status.awaited;
    const key = `${leader} ${mode} ${writeQuorum} ${awaitedIds}`;
    if (lastDrawn?.layout === layout && lastDrawn.key === key) return;
    lastDrawn = { layout, key };
    const { isTerse } = layout.sizes;
    const labelWidth = isTerse ? LABEL_WIDTHS.terse : LABEL_WIDTHS.long;
    const arc =
      leader === undefined ? undefined : layoutQuorumArc(layout, frame.config, leader, labelWidth, awaitedIds);
    setVisible(element, arc !== undefined);
    if (arc === undefined) return;
    const { from, to, radius, label, quorumSize, quorumDelay } = arc;
    writeAttribute(line, "d", `M${from.x} ${from.y}A${radius} ${radius} 0 0 1 ${to.x} ${to.y}`);
    writeAttributes(text, { x: label.x, y: label.y });
    const price = formatLatency(micros(quorumDelay));
    writeText(text, isTerse ? price : `${awaitedIds ? "write" : `W = ${quorumSize}`}: ${price}`);
  };
  return { draw };
}
