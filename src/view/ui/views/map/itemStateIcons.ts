/**
 * Icons for an item's replication states, which differ in shape as well as colour. Amber states are temporary; red ones
 * are permanent.
 */
import type { ReplicaItemState } from "../../../../model/protocol/replication/replicaContents.ts";
import { STATES_BY_SEVERITY } from "../../../layout/search/mapLayout.ts";
import type { Palette } from "../../drawing/figures/palette.ts";

/** In paint order: the most severe state comes last, so that it is on top. */
export const STATES_WITH_ICONS = STATES_BY_SEVERITY.filter((itemState) => itemState !== "absent");

export const ITEM_STATE_LABELS: Readonly<Record<ReplicaItemState, string>> = {
  absent: "not here",
  held: "held",
  unconfirmedDelete: "unacknowledged delete",
  unconfirmed: "unacknowledged",
  unsearchable: "not yet searchable",
  onItsWay: "not yet applied",
  outdated: "stale",
  missing: "missing",
  ghost: "deleted",
  atRisk: "at risk",
  lost: "lost",
};

/** Paints the icon centred on the origin. */
export function paintStateIcon(
  context: CanvasRenderingContext2D,
  itemState: ReplicaItemState,
  radius: number,
  colours: Palette,
): void {
  const line = Math.max(1.5, radius / 3);
  const inner = radius - line / 2;
  const disc = (size = inner) => {
    context.beginPath();
    context.arc(0, 0, size, 0, 2 * Math.PI);
  };
  const square = () => {
    context.beginPath();
    context.rect(-inner, -inner, 2 * inner, 2 * inner);
  };
  const bar = (half: number) => {
    context.beginPath();
    context.moveTo(-half, 0);
    context.lineTo(half, 0);
  };
  const fill = (colour: string) => {
    context.fillStyle = colour;
    context.fill();
  };
  const stroke = (colour: string, width = line) => {
    context.strokeStyle = colour;
    context.lineWidth = width;
    context.stroke();
  };
  context.setLineDash([]);
  switch (itemState) {
    case "absent":
      return;
    case "held":
      disc(radius * 0.6);
      fill(colours.lineStrong);
      return;
    case "outdated":
      square();
      fill(colours.amber);
      stroke(colours.amberText, 1);
      return;
    case "missing":
      // A missing item is a hole with amber dashes. Their dark edges make them visible on any background.
      disc();
      fill(colours.surface);
      context.setLineDash([inner * 0.62, inner * 0.427]);
      stroke(colours.amberText, line + 1);
      stroke(colours.amber, line - 0.5);
      context.setLineDash([]);
      return;
    case "unsearchable":
      // An hourglass, as in the search results.
      context.beginPath();
      context.moveTo(-inner, -radius);
      context.lineTo(inner, -radius);
      context.lineTo(-inner, radius);
      context.lineTo(inner, radius);
      context.closePath();
      fill(colours.amber);
      stroke(colours.amberText, 1);
      return;
    case "onItsWay":
      disc();
      fill(colours.surface);
      stroke(colours.amberText);
      context.beginPath();
      context.arc(0, 0, inner, 0, Math.PI);
      fill(colours.amber);
      return;
    case "ghost":
      square();
      fill(colours.surface);
      stroke(colours.amberText);
      bar(radius * 1.3);
      stroke(colours.amberText);
      return;
    case "unconfirmed":
    case "unconfirmedDelete":
      disc();
      fill(colours.surface);
      context.setLineDash([1.5, 2]);
      stroke(colours.ink3, 1.5);
      context.setLineDash([]);
      if (itemState === "unconfirmed") return;
      bar(inner);
      stroke(colours.ink3, 1.5);
      return;
    case "atRisk":
    case "lost":
      context.lineCap = "round";
      context.beginPath();
      context.moveTo(-inner, -inner);
      context.lineTo(inner, inner);
      context.moveTo(inner, -inner);
      context.lineTo(-inner, inner);
      stroke(colours.surface, line + 3);
      // The dashes tell a write that is at risk from a lost one without the colour.
      if (itemState === "atRisk") context.setLineDash([inner * 0.6, inner * 1.6]);
      stroke(itemState === "lost" ? colours.red : colours.amberText, line + 0.5);
      context.setLineDash([]);
      context.lineCap = "butt";
  }
}
