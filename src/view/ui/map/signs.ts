/**
 * The signs of an item's states. They differ by shape and filling too. Amber states end by themselves, red ones do not.
 */
import type { Holding } from "../../../model/protocol/holdings.ts";
import { BY_TROUBLE } from "../../layout/mapLayout.ts";
import type { Palette } from "../draw/palette.ts";

/** States that have a sign, in the order of drawing: the most important last, so that they are on top. */
export const SIGNED = BY_TROUBLE.filter((holding) => holding !== "absent");

/** The name of each state in one word. */
export const SIGN_NAMES: Readonly<Record<Holding, string>> = {
  absent: "not here",
  held: "held",
  unconfirmedDelete: "deleted, unconfirmed",
  unconfirmed: "unconfirmed",
  onItsWay: "on its way",
  outdated: "outdated",
  missing: "missing",
  ghost: "ghost",
  lost: "lost",
};

/** Draws the sign for the state of an item, with its centre at the origin. `radius` is half its size. */
export function paintSign(context: CanvasRenderingContext2D, holding: Holding, radius: number, colours: Palette): void {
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
  switch (holding) {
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
      if (holding === "unconfirmed") return;
      bar(inner);
      stroke(colours.ink3, 1.5);
      return;
    case "lost":
      context.lineCap = "round";
      context.beginPath();
      context.moveTo(-inner, -inner);
      context.lineTo(inner, inner);
      context.moveTo(inner, -inner);
      context.lineTo(-inner, inner);
      stroke(colours.surface, line + 3);
      stroke(colours.red, line + 0.5);
      context.lineCap = "butt";
  }
}
