/**
 * The glyph of a replica: a disc, or a diamond for a candidate. A leader has a thick ring. A replica that waits for an
 * election has a ring with a countdown. A dead replica has a dashed outline and a cross. Name and term are inside.
 * The outline changes with a CSS transition of 180 ms (none with reduced motion), everything else immediately.
 */
import { clampBetween } from "../../../layout/geometry.ts";
import { type computeGlyphSizes, MIN_TERM_RADIUS, type StageSizes } from "../../../layout/stage/stageSizes.ts";
import { appendSvg, setVisible, writeAttribute, writeAttributes, writeText } from "./domUpdates.ts";
import type { ReplicaViewModel } from "./replicaViewModel.ts";
import { defaultTermHue } from "./termHues.ts";

/** The countdown changes its colour when this share of it is left, because the election is near. */
const COUNTDOWN_WARNING = 0.2;

/** More than this share of a countdown is always left while heartbeats arrive. */
const HEALTHY_COUNTDOWN = 0.5;

/** Number of steps in which a countdown is drawn. One step is less than a pixel on the largest ring. */
const COUNTDOWN_STEPS = 360;

const DISC = { near: 0.5523, far: 1 };
const DIAMOND = { near: 1 / 3, far: 2 / 3 };

type GlyphSizes = ReturnType<typeof computeGlyphSizes> & Pick<StageSizes, "detail">;

/** Adds to `parent` the common parts of all glyphs of replicas. `rings` adds the elements behind the disc. */
export function createGlyphBase<Rings, Body extends "path" | "rect">(
  parent: Element,
  body: Body,
  rings: (element: SVGGElement) => Rings,
) {
  const element = appendSvg(parent, "g", "stage-glyph");
  const focus = appendSvg(element, "circle", "stage-focus");
  const backLayer = rings(element);
  const outline = appendSvg(element, "circle", "stage-dead-outline", { "stroke-dasharray": "6 5" });
  const disc = appendSvg(element, body, "stage-body");
  const cross = appendSvg(element, "path", "stage-cross");
  const name = appendSvg(element, "text", "stage-glyph-name centred");
  const termLabel = appendSvg(element, "text", "stage-term centred");
  const resize = ({ discRadius: radius, outerRadius }: GlyphSizes) => {
    writeAttribute(focus, "r", outerRadius + Math.min(5, radius / 9));
    writeAttributes(outline, { r: radius, "stroke-width": Math.max(1.5, radius / 22) });
    const arm = radius * 0.42;
    const d = `M${-arm} ${-arm}L${arm} ${arm}M${-arm} ${arm}L${arm} ${-arm}`;
    writeAttributes(cross, { d, "stroke-width": Math.max(3, radius * 0.15) });
    const type = glyphTextMetrics(radius);
    writeAttribute(name, "font-size", type.name);
    writeAttributes(termLabel, { "font-size": type.term, y: type.termAt });
  };
  return { element, backLayer, disc, name, termLabel, resize };
}

/** Adds the disc of a replica to `parent`, with its centre at the origin, for leader-based clusters. */
export function createReplicaGlyph(parent: Element) {
  const frame = createGlyphBase(parent, "path", (group) => ({
    track: appendSvg(group, "circle", "stage-track"),
    progressRing: appendSvg(group, "circle", "stage-arrived", { pathLength: 1, transform: "rotate(-90)" }),
    countdown: appendSvg(group, "circle", "stage-countdown", { pathLength: 1, transform: "rotate(-90)" }),
    leaderRing: appendSvg(group, "circle", "stage-leader-ring"),
  }));
  const { element, disc: body, name, termLabel: term } = frame;
  const { track, progressRing, countdown, leaderRing } = frame.backLayer;
  // On a small glyph, this tag extends the body behind the term, which would otherwise have to be a bare number.
  const tag = element.insertBefore(appendSvg(element, "rect", "stage-term-tag"), name);
  let sizes: GlyphSizes | undefined;
  let drawnKey = "";

  const resize = (next: GlyphSizes) => {
    sizes = next;
    drawnKey = "";
    frame.resize(next);
    for (const ring of [track, progressRing, countdown])
      writeAttributes(ring, { r: next.ringRadius, "stroke-width": next.ringWidth });
    writeAttributes(leaderRing, { r: next.leaderRing, "stroke-width": next.leaderRingWidth });
  };

  /** `copyProgress` is a learner's catch-up progress, from 0 to 1, which is shown instead of the election countdown. */
  const draw = (
    model: Pick<ReplicaViewModel, "shape" | "term" | "name" | "countdown"> & { readonly hue?: number },
    copyProgress?: number,
  ) => {
    if (sizes === undefined) return;
    const { discRadius, diamondRadius, detail } = sizes;
    // The plain picture shows a countdown only after a heartbeat has been missed.
    const hidesCountdown = detail === "plain" && (model.countdown ?? 0) > HEALTHY_COUNTDOWN;
    const remaining = hidesCountdown || copyProgress !== undefined ? 0 : model.countdown;
    const steps = remaining === undefined ? undefined : Math.ceil(remaining * COUNTDOWN_STEPS);
    const isLast = remaining !== undefined && remaining < COUNTDOWN_WARNING;
    const key = `${model.shape} ${model.term} ${model.hue} ${model.name} ${steps} ${isLast} ${copyProgress}`;
    if (key === drawnKey) return;
    drawnKey = key;
    writeAttribute(element, "data-shape", model.shape);
    writeAttribute(element, "data-hue", model.hue ?? defaultTermHue(model.term));
    writeAttribute(
      body,
      "d",
      model.shape === "candidate" ? outlinePath(diamondRadius, DIAMOND) : outlinePath(discRadius, DISC),
    );
    // A closed ring would look like the leader's.
    setVisible(progressRing, copyProgress !== undefined && copyProgress < 1 && model.shape !== "dead");
    writeAttribute(progressRing, "stroke-dasharray", `${(copyProgress ?? 0).toFixed(3)} 2`);
    setVisible(track, remaining !== undefined && (copyProgress === undefined || model.shape !== "dead"));
    setVisible(countdown, remaining !== undefined && remaining > 0);
    if (steps !== undefined) {
      writeAttribute(countdown, "stroke-dasharray", `${(steps / COUNTDOWN_STEPS).toFixed(4)} 2`);
      writeAttribute(countdown, "data-last", isLast ? "" : undefined);
    }
    const isDead = model.shape === "dead";
    const label = `term ${model.term}`;
    const metrics = model.shape === "candidate" ? diamondTextMetrics(discRadius) : glyphTextMetrics(discRadius);
    const { hasNumber, nameY, termAt, term: height } = metrics;
    const width = height * (label.length * CHARACTER_WIDTH_EM + TAG_PADDING_EM);
    writeAttributes(tag, { x: -width / 2, y: termAt - height / 2, width, height: height + 1, rx: height / 3 });
    setVisible(tag, !isDead && hasNumber);
    writeAttribute(name, "y", nameY);
    writeAttribute(term, "y", termAt);
    setVisible(name, !isDead);
    setVisible(term, !isDead && hasNumber);
    writeText(name, model.name);
    writeText(term, label);
  };

  return { element, resize, draw };
}

/** Smallest type size in CSS pixels that can be read on a projector. */
const MIN_FONT_PX = 13;

/** On a small disc, the name and the term take a larger share, up to these sizes. */
const SMALL_NAME_PX = 16;
const SMALL_TERM_PX = 15;

/** From this radius, a word and a number fit inside the disc under the name. */
const WORD_RADIUS = 33;

/** Returns the font sizes and vertical offsets of a disc's two text lines, and how much fits on the second. */
export function glyphTextMetrics(disc: number) {
  const hasNumber = disc >= MIN_TERM_RADIUS;
  const showsTermWord = disc >= WORD_RADIUS;
  return {
    hasNumber,
    showsTermWord,
    name: Math.round(Math.max(disc * 0.68, Math.min(disc * 1.4, clampBetween(MIN_FONT_PX, disc, SMALL_NAME_PX)))),
    nameY: hasNumber ? -disc * (showsTermWord ? 0.14 : 0.3) : 0,
    term: Math.max(MIN_FONT_PX, Math.round(Math.max(disc * 0.27, Math.min(disc * 0.34, SMALL_TERM_PX)))),
    termAt: disc * (showsTermWord ? 0.46 : 0.36),
  };
}

/** The average width of a character in the term label, and the space around the label on its tag. */
const CHARACTER_WIDTH_EM = 0.55;
const TAG_PADDING_EM = 0.2;

/** A diamond narrows quickly, so its term is closer to the centre. */
function diamondTextMetrics(discRadius: number): ReturnType<typeof glyphTextMetrics> {
  const metrics = glyphTextMetrics(discRadius);
  return { ...metrics, termAt: Math.max(6, discRadius * 0.24), nameY: metrics.hasNumber ? -discRadius * 0.3 : 0 };
}

/**
 * The path of a disc or a diamond as four curves, so that one can change smoothly into the other. `near` and `far` are
 * the distances of the control points from the axes, as shares of the radius.
 */
function outlinePath(radius: number, { near, far }: typeof DISC): string {
  const lengths = [radius, near * radius, far * radius].map((length) => Math.round(length * 100) / 100);
  const [r = 0, a = 0, b = 0] = lengths;
  const right = `C${a} ${-b} ${b} ${-a} ${r} 0C${b} ${a} ${a} ${b} 0 ${r}`;
  return `M0 ${-r}${right}C${-a} ${b} ${-b} ${a} ${-r} 0C${-b} ${-a} ${-a} ${-b} 0 ${-r}Z`;
}
