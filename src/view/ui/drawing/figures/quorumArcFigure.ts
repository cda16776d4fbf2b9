/** Draws the arc around the leader on a region map that shows how long a write waits for its quorum. */
import { micros } from "../../../../base/units.ts";
import type { Frame } from "../../../../model/protocol/frame.ts";
import { type Box, centreOf } from "../../../layout/geometry.ts";
import { layoutQuorumArc } from "../../../layout/network/quorumArc.ts";
import type { StageLayout } from "../../../layout/stage/stageLayout.ts";
import { formatLatency } from "../../../store/format.ts";
import { appendSvg, setVisible, writeAttribute, writeAttributes, writeText } from "./domUpdates.ts";
import { findLiveLeader } from "./replicaViewModel.ts";

const LABEL_WIDTHS = { long: 136, terse: 76 };
const LINE_HEIGHT = 16;

/** Adds to `parent` the arc for the time of a write. Links and replicas are added later, and so are above it. */
export function createQuorumArcFigure(parent: Element) {
  const element = appendSvg(parent, "g");
  const line = appendSvg(element, "path", "", { "stroke-width": 2.5 });
  const texts = ["centred", "bold centred"].map((style) => appendSvg(element, "text", `stage-arc-label ${style}`));
  let labelBox: Box | undefined;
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
    labelBox = arc?.label;
    if (arc === undefined) return;
    const { from, to, radius, label, quorumDelay } = arc;
    writeAttribute(line, "d", `M${from.x} ${from.y}A${radius} ${radius} 0 0 1 ${to.x} ${to.y}`);
    const delay = formatLatency(micros(quorumDelay));
    const lines = isTerse ? ["writes wait", delay] : ["a write goes this far", `and back: ${delay}`];
    const { x, y } = centreOf(label);
    for (const [index, text] of texts.entries()) {
      writeAttributes(text, { x, y: y + (index - 0.5) * LINE_HEIGHT });
      writeText(text, lines[index] ?? "");
    }
  };
  return { draw, getLabelBox: () => labelBox };
}
