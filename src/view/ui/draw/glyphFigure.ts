/**
 * The glyph of a replica: a disc, or a diamond for a candidate. A leader has a thick ring. A replica that waits for an
 * election has a ring with a countdown. A dead replica has a dashed outline and a cross. Name and term are inside.
 * The outline changes with a CSS transition of 180 ms (none with reduced motion), everything else immediately.
 */
import type { glyph, StageSizes } from "../../layout/stageSizes.ts";
import { hueOf } from "./hues.ts";
import type { ReplicaStory } from "./replicaStory.ts";
import { append, show, write, writeAll, writeText } from "./svg.ts";

/** The countdown changes its colour when this share of it is left, because the election is near. */
const COUNTDOWN_LAST = 0.2;

/** More than this share of a countdown is always left while heartbeats arrive. */
const MISSED = 0.5;

/** Number of steps in which a countdown is drawn. One step is less than a pixel on the largest ring. */
const COUNTDOWN_STEPS = 360;

const DISC = { near: 0.5523, far: 1 };
const DIAMOND = { near: 1 / 3, far: 2 / 3 };

type GlyphSizes = ReturnType<typeof glyph> & Pick<StageSizes, "detail">;

/** Adds to `parent` the common parts of all glyphs of replicas. `rings` adds the elements behind the disc. */
export function glyphFrame<Rings, Body extends "path" | "circle">(
  parent: Element,
  body: Body,
  rings: (element: SVGGElement) => Rings,
) {
  const element = append(parent, "g", "stage-glyph");
  const focus = append(element, "circle", "stage-focus");
  const behind = rings(element);
  const outline = append(element, "circle", "stage-dead-outline", { "stroke-dasharray": "6 5" });
  const disc = append(element, body, "stage-body");
  const cross = append(element, "path", "stage-cross");
  const name = append(element, "text", "stage-glyph-name centred");
  const word = append(element, "text", "stage-term centred");
  const resize = ({ disc: radius, reach }: GlyphSizes) => {
    write(focus, "r", reach + 5);
    writeAll(outline, { r: radius, "stroke-width": Math.max(1.5, radius / 22) });
    const arm = radius * 0.42;
    const d = `M${-arm} ${-arm}L${arm} ${arm}M${-arm} ${arm}L${arm} ${-arm}`;
    writeAll(cross, { d, "stroke-width": Math.max(3, radius * 0.15) });
    const type = typeIn(radius);
    write(name, "font-size", type.name);
    writeAll(word, { "font-size": type.term, y: type.termAt });
  };
  return { element, behind, disc, name, word, resize };
}

/** Adds the disc of a replica to `parent`, with its centre at the origin, for clusters with a leader. */
export function glyphFigure(parent: Element) {
  const frame = glyphFrame(parent, "path", (group) => ({
    track: append(group, "circle", "stage-track"),
    arrived: append(group, "circle", "stage-arrived", { pathLength: 1, transform: "rotate(-90)" }),
    countdown: append(group, "circle", "stage-countdown", { pathLength: 1, transform: "rotate(-90)" }),
    leaderRing: append(group, "circle", "stage-leader-ring"),
  }));
  const { element, disc: body, name, word: term } = frame;
  const { track, arrived, countdown, leaderRing } = frame.behind;
  let sizes: GlyphSizes | undefined;

  const resize = (next: GlyphSizes) => {
    sizes = next;
    frame.resize(next);
    for (const ring of [track, arrived, countdown]) writeAll(ring, { r: next.ring, "stroke-width": next.ringWidth });
    writeAll(leaderRing, { r: next.leaderRing, "stroke-width": next.leaderRingWidth });
    write(name, "y", typeIn(next.disc).nameAt);
  };

  /** Draws the disc. `copied` is the share of its copy that a newcomer has, which takes the place of a countdown. */
  const draw = (
    story: Pick<ReplicaStory, "shape" | "term" | "name" | "countdown"> & { readonly hue?: number },
    copied?: number,
  ) => {
    if (sizes === undefined) return;
    const { disc, diamond, detail } = sizes;
    write(element, "data-shape", story.shape);
    write(element, "data-hue", story.hue ?? hueOf(story.term));
    write(body, "d", story.shape === "candidate" ? outlinePath(diamond, DIAMOND) : outlinePath(disc, DISC));
    // The plain picture shows a countdown only after a heartbeat has been missed.
    const isCalm = detail === "plain" && (story.countdown ?? 0) > MISSED;
    const left = isCalm || copied !== undefined ? 0 : story.countdown;
    show(arrived, copied !== undefined && story.shape !== "dead");
    write(arrived, "stroke-dasharray", `${(copied ?? 0).toFixed(3)} 2`);
    show(track, left !== undefined && (copied === undefined || story.shape !== "dead"));
    show(countdown, left !== undefined && left > 0);
    if (left !== undefined) {
      const drawn = Math.ceil(left * COUNTDOWN_STEPS) / COUNTDOWN_STEPS;
      write(countdown, "stroke-dasharray", `${drawn.toFixed(4)} 2`);
      write(countdown, "data-last", left < COUNTDOWN_LAST ? "" : undefined);
    }
    const isDead = story.shape === "dead";
    const { hasNumber, hasWord, hasShortWord } = typeIn(disc);
    // A diamond is narrower at this height than a disc.
    const isShort = hasShortWord && story.term < 10 && story.shape !== "candidate";
    show(name, !isDead);
    show(term, !isDead && hasNumber);
    writeText(name, story.name);
    writeText(term, hasWord || isShort ? `term ${story.term}` : String(story.term));
  };

  return { element, resize, draw };
}

/** Smallest type size in CSS pixels that can be read on a projector. */
const LEAST_TYPE = 13;

/**
 * Smallest radius of a disc with room for a word and its number below the name; for "term" and one digit, if both lines
 * are nearer to the centre; and for a number alone.
 */
const ROOM_FOR_WORD = 33;
const ROOM_FOR_SHORT_WORD = 27;
const ROOM_FOR_NUMBER = 18;

/** Sizes and heights in CSS pixels of the two lines inside a disc with this radius, and what the lower one has room for. */
export function typeIn(disc: number) {
  const hasNumber = disc >= ROOM_FOR_NUMBER;
  const hasShortWord = disc >= ROOM_FOR_SHORT_WORD;
  const hasWord = disc >= ROOM_FOR_WORD;
  const isTight = hasShortWord && !hasWord;
  return {
    hasNumber,
    hasShortWord,
    hasWord,
    name: Math.round(disc * 0.68),
    nameAt: hasNumber ? -disc * (isTight ? 0.2 : 0.1) : 0,
    term: Math.max(LEAST_TYPE, Math.round(disc * 0.27)),
    termAt: disc * (isTight ? 0.38 : 0.5),
  };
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
