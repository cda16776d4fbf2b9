/** Writes the visible part of the space-time diagram as an SVG file, with the same drawing as on the canvas. */
import { pointOf } from "../../layout/spacetimePlan.ts";
import { xmlText } from "../draw/xmlText.ts";
import type { Drawing, Figure, Stroke } from "./drawing.ts";
import type { Label } from "./labels.ts";
import { type DiagramFrame, placedNames, ticksOf } from "./paintFrame.ts";

/** The data from which an SVG file of the diagram is made. */
export interface SvgPicture extends DiagramFrame {
  readonly names: readonly Label[];
  readonly drawing: Drawing;
  /** The title of the picture, which screen readers read. */
  readonly title: string;
}

function number(value: number): string {
  return String(Math.round(value * 10) / 10);
}

function escaped(text: string): string {
  return xmlText(text)
    .replaceAll("&", "&amp;")
    .replaceAll("<", "&lt;")
    .replaceAll(">", "&gt;")
    .replaceAll('"', "&quot;");
}

function strokeMarkup({ colour, width, dash, opacity, segments }: Stroke): string {
  const ways: string[] = [];
  for (let at = 0; at + 3 < segments.length; at += 4) {
    const [x1 = 0, y1 = 0, x2 = 0, y2 = 0] = segments.slice(at, at + 4);
    const [from, to] = [`${number(x1)} ${number(y1)}`, `${number(x2)} ${number(y2)}`];
    // A dot gets a small length, because a line with the length 0 may not be drawn.
    ways.push(`M${from}L${from === to ? `${number(x1 + 0.1)} ${number(y1)}` : to}`);
  }
  const dashes = dash.length === 0 ? "" : ` stroke-dasharray="${dash.join(" ")}"`;
  const faint = opacity === 1 ? "" : ` opacity="${number(opacity)}"`;
  return `<path d="${ways.join("")}" fill="none" stroke="${colour}" stroke-width="${number(width)}"${dashes}${faint}/>`;
}

function figureMarkup({ d, at, angle, scale, fill, stroke }: Figure): string {
  const place = `translate(${number(at.x)} ${number(at.y)}) rotate(${number(angle)}) scale(${scale})`;
  return `<path d="${d}" transform="${place}" fill="${fill ?? "none"}" stroke="${stroke ?? "none"}" stroke-width="2.2"/>`;
}

function labelMarkup({ text, at, anchor, colour, isStrong }: Label, halo: string | undefined): string {
  const around = halo === undefined ? "" : ` stroke="${halo}" stroke-width="4" paint-order="stroke"`;
  const weight = isStrong ? 650 : 450;
  return `<text x="${number(at.x)}" y="${number(at.y)}" text-anchor="${anchor}" fill="${colour}" font-weight="${weight}"${around}>${escaped(text)}</text>`;
}

function tickMarkup(picture: SvgPicture): string {
  const { plan, plot, size, palette } = picture;
  return ticksOf(picture)
    .map(({ along, label }) => {
      const from = pointOf(plan.direction, along, 0);
      const to = pointOf(plan.direction, along, plot.breadth);
      const isRight = plan.direction === "right";
      const at = isRight ? { x: plot.left + along, y: size.height - 8 } : { x: plot.left - 8, y: plot.top + along + 4 };
      const line = `<path d="M${number(plot.left + from.x)} ${number(plot.top + from.y)}L${number(plot.left + to.x)} ${number(plot.top + to.y)}" stroke="${palette.lineStrong}" opacity="0.35"/>`;
      const name = {
        text: label,
        at,
        anchor: isRight ? "middle" : "end",
        colour: palette.ink2,
        isStrong: false,
      } as const;
      return line + labelMarkup(name, undefined);
    })
    .join("");
}

/** The texts below the diagram, and the CSS rule that embeds the font in the file. */
export interface PictureFoot {
  readonly lines: readonly string[];
  readonly typeface: string;
}

/** Distance between two lines of text below the diagram, in CSS pixels. */
const FOOT_LINE = 20;

/** The height of the picture in CSS pixels: the diagram and the texts below it. */
export function heightWith({ size }: Pick<SvgPicture, "size">, { lines }: Pick<PictureFoot, "lines">): number {
  return size.height + 8 + lines.length * FOOT_LINE;
}

function footMarkup({ size, palette }: SvgPicture, { lines }: PictureFoot): readonly string[] {
  return lines.map((text, position) => {
    const at = { x: 16, y: size.height + 16 + position * FOOT_LINE };
    return labelMarkup({ text, at, anchor: "start", colour: palette.ink2, isStrong: false }, undefined);
  });
}

/** The text of the SVG file with the space-time diagram. */
export function svgText(picture: SvgPicture, foot: PictureFoot): string {
  const { plan, plot, size, palette, names, drawing, title } = picture;
  const whole = heightWith(picture, foot);
  const isRight = plan.direction === "right";
  const [width, height] = isRight ? [plot.length, plot.breadth] : [plot.breadth, plot.length];
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${size.width}" height="${whole}" viewBox="0 0 ${size.width} ${whole}" font-family="Inter Variable, Inter, system-ui, sans-serif" font-size="13" stroke-linecap="round" stroke-linejoin="round">`,
    `<title>${escaped(title)}</title>`,
    `<style>${foot.typeface}</style>`,
    `<defs><clipPath id="plot"><rect x="0" y="${-plot.top}" width="${number(width)}" height="${number(height + plot.top)}"/></clipPath></defs>`,
    `<rect width="100%" height="100%" fill="${palette.surface}"/>`,
    tickMarkup(picture),
    `<g transform="translate(${plot.left} ${plot.top})" clip-path="url(#plot)">`,
    ...drawing.strokes.map(strokeMarkup),
    ...drawing.figures.map(figureMarkup),
    ...drawing.labels.map((label) => labelMarkup(label, palette.surface)),
    "</g>",
    ...placedNames(names, picture).map((name) => labelMarkup(name, undefined)),
    ...footMarkup(picture, foot),
    "</svg>\n",
  ].join("\n");
}
