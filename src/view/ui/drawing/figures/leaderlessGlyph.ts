/**
 * A leaderless replica's glyph: its name and number of stale items. Protocol marks add a ring of hash ranges. The disc
 * is coloured while the replica has a write that has not reached every replica. A stand-in is a hollow square.
 */
import type { StageSizes } from "../../../layout/stage/stageSizes.ts";
import { appendSvg, setVisible, writeAttribute, writeAttributes, writeText } from "./domUpdates.ts";
import { createHashRangeRing } from "./hashRangeRing.ts";
import { formatLacking } from "./leaderlessCardText.ts";
import { createGlyphBase, glyphTextMetrics } from "./replicaGlyph.ts";

/** The values to show, after short-lived states have been filtered out. */
interface LeaderlessGlyphView {
  readonly name: string;
  readonly isDown: boolean;
  readonly isStandIn: boolean;
  readonly missingCount: number;
  readonly ranges: readonly boolean[];
  /** Undefined once all of the replica's writes are fully replicated. */
  readonly hue: number | undefined;
}

/** Appends the glyph, centred on the origin. */
export function createLeaderlessGlyph(parent: Element) {
  const frame = createGlyphBase(parent, "rect", (group) => appendSvg(group, "g"));
  const { element, backLayer: ringLayer, disc, name, termLabel } = frame;
  const ring = createHashRangeRing(ringLayer);
  let sizes: StageSizes | undefined;

  const resize = (next: StageSizes) => {
    sizes = next;
    frame.resize(next);
    ring.resize(next);
  };

  const draw = ({ name: label, isDown, isStandIn, missingCount, ranges, hue }: LeaderlessGlyphView) => {
    if (sizes === undefined) return;
    writeAttribute(element, "data-shape", isDown ? "dead" : isStandIn ? "standIn" : "peer");
    const half = sizes.discRadius * (isStandIn ? 0.9 : 1);
    writeAttributes(disc, { x: -half, y: -half, width: 2 * half, height: 2 * half, rx: isStandIn ? half / 5 : half });
    writeAttribute(element, "data-hue", hue ?? "settled");
    const isMissingItems = missingCount > 0;
    setVisible(ringLayer, !isDown && !isStandIn && sizes.detail !== "plain");
    ring.draw(ranges);
    setVisible(name, !isDown);
    writeText(name, label);
    const { showsTermWord, nameY } = glyphTextMetrics(sizes.discRadius);
    writeAttribute(name, "y", isMissingItems && showsTermWord ? nameY : 0);
    setVisible(termLabel, !isDown && isMissingItems && showsTermWord);
    writeText(termLabel, formatLacking(missingCount));
  };

  return { resize, draw };
}
