/** A replica in a cluster with a leader: its disc shows role and term, its card the log. */
import type { ReplicaPlace } from "../../layout/stageLayout.ts";
import type { StageSizes } from "../../layout/stageSizes.ts";
import { cardNode } from "./cardNode.ts";
import { Dwell } from "./dwell.ts";
import { glyphFigure } from "./glyphFigure.ts";
import { type Attention, replicaNode } from "./replicaNode.ts";
import type { ReplicaStory } from "./replicaStory.ts";
import { plainWords, wholeWords } from "./replicaWords.ts";
import { type StripView, stripFigure } from "./stripFigure.ts";
import { append, show, writeAll } from "./svg.ts";

/** Adds a replica of a cluster with a leader to `parent`. */
export function replicaFigure(parent: Element, replicaId: number) {
  const body = replicaNode(parent, replicaId, glyphFigure);
  const card = cardNode(body.element, stripFigure);
  const queueLine = append(card.drawing, "path");
  const lagDwell = new Dwell();
  const queueDwell = new Dwell();
  let at: { readonly replica: ReplicaPlace; readonly sizes: StageSizes } | undefined;

  const place = (replica: ReplicaPlace, sizes: StageSizes) => {
    at = { replica, sizes };
    body.place(replica, sizes);
    card.place(replica.card, sizes);
  };

  const draw = (story: ReplicaStory, strip: StripView, attention: Attention) => {
    if (at === undefined) return;
    const { sizes, replica } = at;
    const { detail, isTerse, hasNote, cellWidth, cellHeight } = sizes;
    const { realNow, isUnhurried, glides, isOpen, gone } = attention;
    const isPlain = detail === "plain";
    // The edge of a newcomer fills as its copy arrives.
    body.glyph.draw(story, story.apart?.isRemoved === false ? story.apart.share : undefined);
    card.cells.draw(strip, glides);
    const lag = lagDwell.isSettled(story.lag !== "", realNow, isUnhurried) ? story.lag : "";
    const queueDepth = queueDwell.isSettled(story.queueDepth > 0, realNow, isUnhurried) ? story.queueDepth : 0;
    const missing = strip.cells.flatMap(({ term }, slot) => (term === 0 && (strip.terms[slot] ?? 0) > 0 ? [slot] : []));
    const [first, last = 0] = [missing[0], missing.at(-1)];
    // A line under the cells that this replica lacks shows that they are on their way, and its colour for how long.
    const isLate = story.late !== "";
    show(queueLine, isPlain && queueDepth > 0 && first !== undefined);
    const d = `M${(first ?? 0) * cellWidth + 1} ${cellHeight + 4}H${(last + 1) * cellWidth - 1}`;
    writeAll(queueLine, { d, class: isLate ? "late" : "faint", "stroke-width": isLate ? 4 : 3 });
    const said = `${story.shape} ${story.roleWords} ${story.votes?.held} ${story.note.kind} ${story.doomed} ${gone} ${story.apart?.isRemoved}`;
    if (!body.wordsWait(said, attention)) {
      // The name of the log follows its last cell, which is not always at the end of the row.
      const cells = isPlain ? strip.terms.findLastIndex((held) => held > 0) + 1 : strip.cells.length;
      card.widen(cells * cellWidth);
      const [isFull, hasGoneLine] = [detail === "full", replica.card.height > sizes.card.height];
      const facts = { lag, queueDepth, isTerse };
      if (isPlain) card.say(plainWords(story, { ...facts, missing: missing.length, gone, hasGoneLine }), hasGoneLine);
      else card.say(wholeWords(story, { ...facts, isFull, hasNote }), isFull || (detail === "short" && isOpen));
    }
    body.draw(story, attention);
  };

  return { place, draw, remove: body.remove };
}
