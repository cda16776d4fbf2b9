/** Writes the visible part of the space-time diagram as an SVG file, with the same drawing as on the canvas. */
import { formatClock } from "../../../../base/formatTime.ts";
import { sanitiseXmlText } from "../../drawing/figures/xmlText.ts";
import { FONT_FACE_RULE } from "../../files/imageExport/embeddedFont.ts";
import type { DiagramShape, StrokeBatch } from "./displayList.ts";
import type { DiagramLabel } from "./labelOverlap.ts";
import { type DiagramPicture, layoutRuler, lifelineLabels } from "./paintDiagram.ts";

function formatNumber(value: number): string {
  return String(Math.round(value * 10) / 10);
}

function escapeXml(text: string): string {
  return sanitiseXmlText(text)
    .replaceAll("&", "&amp;")
    .replaceAll("<", "&lt;")
    .replaceAll(">", "&gt;")
    .replaceAll('"', "&quot;");
}

function strokeMarkup({ colour, width, dash, opacity, segments }: StrokeBatch): string {
  const ways: string[] = [];
  for (let at = 0; at + 3 < segments.length; at += 4) {
    const [x1 = 0, y1 = 0, x2 = 0, y2 = 0] = segments.slice(at, at + 4);
    const [from, to] = [`${formatNumber(x1)} ${formatNumber(y1)}`, `${formatNumber(x2)} ${formatNumber(y2)}`];
    // A dot gets a small length, because a line with the length 0 may not be drawn.
    ways.push(`M${from}L${from === to ? `${formatNumber(x1 + 0.1)} ${formatNumber(y1)}` : to}`);
  }
  const dashes = dash.length === 0 ? "" : ` stroke-dasharray="${dash.join(" ")}"`;
  const faint = opacity === 1 ? "" : ` opacity="${formatNumber(opacity)}"`;
  return `<path d="${ways.join("")}" fill="none" stroke="${colour}" stroke-width="${formatNumber(width)}"${dashes}${faint}/>`;
}

function figureMarkup({ d, at, angle, scale, fill, stroke }: DiagramShape): string {
  const place = `translate(${formatNumber(at.x)} ${formatNumber(at.y)}) rotate(${formatNumber(angle)}) scale(${scale})`;
  return `<path d="${d}" transform="${place}" fill="${fill ?? "none"}" stroke="${stroke ?? "none"}" stroke-width="2.2"/>`;
}

function labelMarkup({ text, at, anchor, colour, isStrong }: DiagramLabel, halo?: string): string {
  const around = halo === undefined ? "" : ` stroke="${halo}" stroke-width="4" paint-order="stroke"`;
  const weight = isStrong ? 650 : 450;
  return `<text x="${formatNumber(at.x)}" y="${formatNumber(at.y)}" text-anchor="${anchor}" fill="${colour}" font-weight="${weight}"${around}>${escapeXml(text)}</text>`;
}

function tickMarkup(picture: DiagramPicture): string {
  return layoutRuler(picture)
    .map(({ from, to, label }) => {
      const d = `M${formatNumber(from.x)} ${formatNumber(from.y)}L${formatNumber(to.x)} ${formatNumber(to.y)}`;
      return `<path d="${d}" stroke="${picture.palette.lineStrong}" opacity="0.35"/>${labelMarkup(label)}`;
    })
    .join("");
}

/** Distance between two lines of text below the diagram, in CSS pixels. */
const FOOT_LINE = 20;

/** The height of the picture in CSS pixels: the diagram and the texts below it. */
export function heightWithCaption({ size }: DiagramPicture, foot: readonly string[]): number {
  return size.height + 8 + foot.length * FOOT_LINE;
}

function footMarkup({ size, palette }: DiagramPicture, foot: readonly string[]): readonly string[] {
  return foot.map((text, position) => {
    const at = { x: 16, y: size.height + 16 + position * FOOT_LINE };
    return labelMarkup({ text, at, anchor: "start", colour: palette.ink2, isStrong: false });
  });
}

export function formatVisibleRange({ plan }: DiagramPicture): string {
  return `${formatClock(Math.max(0, plan.from))} to ${formatClock(Math.max(0, plan.to))}`;
}

/** The text of the SVG file with the space-time diagram, and the lines of `foot` below it. */
export function renderDiagramSvg(picture: DiagramPicture, foot: readonly string[]): string {
  const { plan, plot, size, palette, drawing } = picture;
  const whole = heightWithCaption(picture, foot);
  const isRight = plan.direction === "right";
  const [width, height] = isRight ? [plot.length, plot.breadth] : [plot.breadth, plot.length];
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${size.width}" height="${whole}" viewBox="0 0 ${size.width} ${whole}" font-family="Inter Variable, Inter, system-ui, sans-serif" font-size="13" stroke-linecap="round" stroke-linejoin="round">`,
    `<title>Space-time diagram, ${escapeXml(formatVisibleRange(picture))}</title>`,
    `<style>${FONT_FACE_RULE}</style>`,
    `<defs><clipPath id="plot"><rect x="0" y="${-plot.top}" width="${formatNumber(width)}" height="${formatNumber(height + plot.top)}"/></clipPath></defs>`,
    `<rect width="100%" height="100%" fill="${palette.surface}"/>`,
    tickMarkup(picture),
    `<g transform="translate(${plot.left} ${plot.top})" clip-path="url(#plot)">`,
    ...drawing.strokes.map(strokeMarkup),
    ...drawing.figures.map(figureMarkup),
    ...drawing.labels.map((label) => labelMarkup(label, palette.surface)),
    "</g>",
    ...lifelineLabels(picture).map((name) => labelMarkup(name)),
    ...footMarkup(picture, foot),
    "</svg>\n",
  ].join("\n");
}
