/**
 * A leaderless replica's glyph: its name and number of stale items, inside a ring of hash ranges. The disc is coloured
 * while the replica has a write that has not reached every replica.
 */
import type { StageSizes } from "../../../layout/stage/stageSizes.ts";
import { formatCount } from "../../../store/format.ts";
import { appendSvg, setVisible, writeAttribute, writeText } from "./domUpdates.ts";
import { createHashRangeRing } from "./hashRangeRing.ts";
import { createGlyphBase, glyphTextMetrics } from "./replicaGlyph.ts";

/** The values to show, after short-lived states have been filtered out. */
interface LeaderlessGlyphView {
  readonly name: string;
  readonly isDown: boolean;
  readonly lacks: number;
  readonly ranges: readonly boolean[];
  /** Undefined once all of the replica's writes are fully replicated. */
  readonly hue: number | undefined;
}

/** Appends the glyph, centred on the origin. */
export function createLeaderlessGlyph(parent: Element) {
  const frame = createGlyphBase(parent, "circle", (group) => appendSvg(group, "g"));
  const { element, behind: ringLayer, disc, name, word } = frame;
  const ring = createHashRangeRing(ringLayer);
  let sizes: StageSizes | undefined;

  const resize = (next: StageSizes) => {
    sizes = next;
    frame.resize(next);
    ring.resize(next);
    writeAttribute(disc, "r", next.disc);
  };

  const draw = ({ name: label, isDown, lacks, ranges, hue }: LeaderlessGlyphView) => {
    if (sizes === undefined) return;
    writeAttribute(element, "data-shape", isDown ? "dead" : "peer");
    writeAttribute(element, "data-hue", hue ?? "settled");
    const isMissingItems = lacks > 0;
    // The plain picture shows the ring only when something is missing.
    setVisible(ringLayer, !isDown && (isMissingItems || sizes.detail !== "plain"));
    ring.draw(ranges);
    setVisible(name, !isDown);
    writeText(name, label);
    const { hasWord, nameAt } = glyphTextMetrics(sizes.disc);
    writeAttribute(name, "y", isMissingItems && hasWord ? nameAt : 0);
    setVisible(word, !isDown && isMissingItems && hasWord);
    writeText(word, `${formatCount(lacks)} stale`);
  };

  return { resize, draw };
}
