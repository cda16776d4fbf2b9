/** Reads the CSS design tokens into plain values, because a canvas cannot use a stylesheet. */
import { GREY_HUE } from "./termHues.ts";

/** Colours, fonts and sizes at one element in one theme. The colours are named like their tokens in `tokens.css`. */
export interface Palette {
  readonly surface: string;
  readonly panel: string;
  readonly line: string;
  readonly lineStrong: string;
  readonly ink: string;
  readonly ink2: string;
  readonly ink3: string;
  readonly settled: string;
  readonly amber: string;
  readonly amberText: string;
  readonly onAmber: string;
  readonly red: string;
  /**
   * Indexed by hue, where 0 is neutral. `hue` is the fill, `onHue` is for marks on that fill, and `edge` is the
   * outline.
   */
  readonly hue: readonly string[];
  readonly onHue: readonly string[];
  readonly edge: readonly string[];
  /** The typeface, without a size. */
  readonly font: string;
  /** CSS `font` values for normal (`label`) and bold (`strong`) text, sized like the surrounding small text. */
  readonly label: string;
  readonly strong: string;
  /** Factor for the sizes of marks, which is more than one on a large screen. */
  readonly markScale: number;
}

/** Size of a label in CSS pixels, on a screen that does not enlarge text. */
const LABEL_SIZE = 13;

/** The factor by which the page enlarges marks at `element`. */
export function readUiScale(element: Element): number {
  return Number.parseFloat(getComputedStyle(element).getPropertyValue("--grow")) || 1;
}

function buildPalette(token: (name: string) => string): Palette {
  const colour = (name: string) => token(name) || "grey";
  const termColours = (suffix: string) =>
    Array.from({ length: GREY_HUE }, (_, index) => colour(`--term-${index + 1}${suffix}`));
  const ink = colour("--ink");
  const font = token("--font") || "sans-serif";
  const fontSpec = `${LABEL_SIZE * (Number.parseFloat(token("--type")) || 1)}px ${font}`;
  return {
    surface: colour("--surface"),
    panel: colour("--panel"),
    line: colour("--line"),
    lineStrong: colour("--line-strong"),
    ink,
    ink2: colour("--ink-2"),
    ink3: colour("--ink-3"),
    settled: colour("--settled"),
    amber: colour("--amber"),
    amberText: colour("--amber-text"),
    onAmber: colour("--on-amber"),
    red: colour("--red"),
    hue: [ink, ...termColours("")],
    onHue: [colour("--on-ink"), ...termColours("-on")],
    edge: [ink, ...termColours("-edge")],
    font,
    label: `450 ${fontSpec}`,
    strong: `600 ${fontSpec}`,
    markScale: Number.parseFloat(token("--grow")) || 1,
  };
}

/** Reads the tokens at `element`. Without the style sheet, as in tests, all colours are grey. */
export function readPalette(element: Element): Palette {
  const style = getComputedStyle(element);
  return buildPalette((name) => style.getPropertyValue(name).trim());
}

/** The colours and the typeface as references to their tokens, for an SVG drawing in the page. */
export const CSS_PALETTE: Palette = buildPalette((name) => `var(${name})`);
