/** A replica in a cluster without a leader: its disc shows what it lacks, its card the items that were written last. */
import type { ReplicaPlace } from "../../layout/stageLayout.ts";
import type { StageSizes } from "../../layout/stageSizes.ts";
import { cardNode } from "./cardNode.ts";
import { Dwell } from "./dwell.ts";
import { itemRow } from "./itemRow.ts";
import { peerGlyph } from "./peerGlyph.ts";
import type { PeerStory } from "./peerStory.ts";
import { plainPeerWords, wholePeerWords } from "./peerWords.ts";
import { type Attention, replicaNode } from "./replicaNode.ts";

/** Adds a replica of a cluster without a leader to `parent`. */
export function peerFigure(parent: Element, replicaId: number) {
  const body = replicaNode(parent, replicaId, peerGlyph);
  const card = cardNode(body.element, itemRow);
  const gapDwell = new Dwell();
  const writeDwell = new Dwell();
  let sizes: StageSizes | undefined;

  const place = (replica: ReplicaPlace, next: StageSizes) => {
    sizes = next;
    body.place(replica, next);
    card.place(replica.card, next);
  };

  /** Draws the replica. `marked` is the id of the item that has a frame on every replica. */
  const draw = (story: PeerStory, marked: string | undefined, attention: Attention) => {
    if (sizes === undefined) return;
    const { realNow, isUnhurried, glides, isOpen } = attention;
    const isBehind = gapDwell.isSettled(story.lacks > 0, realNow, isUnhurried);
    const isUnsettled = writeDwell.isSettled(story.isUnsettled, realNow, isUnhurried);
    const words = story.state === "" && isUnhurried ? story.lastTask : story.state;
    body.glyph.draw({
      name: story.name,
      isDown: story.isDown,
      lacks: isBehind ? story.lacks : 0,
      ranges: isBehind ? story.ranges : story.ranges.map(() => true),
      hue: isUnsettled ? story.hue : undefined,
    });
    card.cells.draw(story.cells, marked, glides);
    const copies = isUnsettled ? story.copies : undefined;
    if (!body.wordsWait(`${words} ${copies?.held}`, attention)) {
      card.widen(story.cells.length * sizes.cellWidth);
      const { detail, isTerse, hasNote } = sizes;
      const isFull = detail === "full";
      const hasLower = isFull || (detail === "short" && isOpen);
      if (detail === "plain") card.say(plainPeerWords(story), false);
      else card.say(wholePeerWords(story, { words, copies, isTerse, isFull, hasNote }), hasLower);
    }
    body.draw(story, attention);
  };

  return { place, draw, remove: body.remove };
}
