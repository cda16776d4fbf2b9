/**
 * A replica in the shard grid: a disc, or a diamond for a candidate. A leader has a thick ring, and a replica that
 * waits for an election has a ring with a countdown. A dead replica has a dashed outline and a cross.
 */

import { appendSvg, setVisible, writeAttributes, writeText } from "../../../drawing/figures/domUpdates.ts";
import { describeTimer } from "../../../drawing/figures/raftReplicaFigure.ts";
import type { ReplicaViewModel } from "../../../drawing/figures/replicaViewModel.ts";

export const DISC_OUTER_RADIUS = 27;
const RING = { r: 25.5, "stroke-width": 2.5 };

/** Both outlines are four curves, so that one can change smoothly into the other. */
const OUTLINES = {
  disc: "M0-20C11-20 20-11 20 0C20 11 11 20 0 20C-11 20-20 11-20 0C-20-11-11-20 0-20Z",
  diamond: "M0-22.5C7.5-15 15-7.5 22.5 0C15 7.5 7.5 15 0 22.5C-7.5 15-15 7.5-22.5 0C-15-7.5-7.5-15 0-22.5Z",
};

interface DiscView extends Pick<ReplicaViewModel, "shape" | "countdown"> {
  readonly hue: number | "settled";
  readonly label: string;
}

/** Adds the disc to `parent`, with its centre at the origin. Returns a function that draws it. */
export function createReplicaDisc(parent: Element): (view: DiscView) => void {
  const element = appendSvg(parent, "g", "disc");
  const track = appendSvg(element, "circle", "disc-track", RING);
  const timer = appendSvg(element, "circle", "disc-timer", { ...RING, pathLength: 1, transform: "rotate(-90)" });
  appendSvg(element, "circle", "disc-leader-ring", { r: 24.75, "stroke-width": 4.5 });
  appendSvg(element, "circle", "disc-dead-outline", { r: 20, "stroke-width": 1.5, "stroke-dasharray": "6 5" });
  const body = appendSvg(element, "path", "disc-body");
  appendSvg(element, "path", "disc-cross", { d: "M-8.4-8.4L8.4 8.4M-8.4 8.4L8.4-8.4", "stroke-width": 3 });
  const text = appendSvg(element, "text", "disc-label centred", { "font-size": 16 });

  return ({ shape, countdown, hue, label }) => {
    const { share = 0, isUrgent = false } = describeTimer({ shape, countdown, nonVoter: undefined }, true) ?? {};
    writeAttributes(element, { "data-shape": shape, "data-hue": hue });
    writeAttributes(body, { d: OUTLINES[shape === "candidate" ? "diamond" : "disc"] });
    writeAttributes(timer, { "stroke-dasharray": `${share.toFixed(2)} 2`, "data-last": isUrgent ? "" : undefined });
    setVisible(track, countdown !== undefined);
    writeText(text, shape === "dead" ? "" : label);
  };
}
