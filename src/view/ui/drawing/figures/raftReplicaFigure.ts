/** Draws a replica of a leader-based cluster. Its glyph shows the role and term, and its card shows the log. */
import { SMALL_CLUSTER_SIZE } from "../../../layout/stage/layoutCandidates.ts";
import type { ReplicaLayout } from "../../../layout/stage/stageLayout.ts";
import type { StageSizes } from "../../../layout/stage/stageSizes.ts";
import { writeAttributes } from "./domUpdates.ts";
import { FlickerFilter } from "./flickerFilter.ts";
import { createLogFigure, type LogFigureView } from "./logFigure.ts";
import { createReplicaCard } from "./replicaCard.ts";
import { detailedCardText, simpleCardText } from "./replicaCardText.ts";
import { createReplicaElement, type ReplicaUiState } from "./replicaElement.ts";
import { createReplicaGlyph } from "./replicaGlyph.ts";
import type { ReplicaViewModel } from "./replicaViewModel.ts";

interface Placement {
  readonly replica: ReplicaLayout;
  readonly sizes: StageSizes;
  readonly namesFollower: boolean;
}

export function createRaftReplicaFigure(parent: Element, replicaId: number) {
  const body = createReplicaElement(parent, replicaId, createReplicaGlyph);
  const card = createReplicaCard(body.element, createLogFigure);
  const lagFilter = new FlickerFilter();
  const queueFilter = new FlickerFilter();
  let placement: Placement | undefined;

  const applyLayout = (replica: ReplicaLayout, sizes: StageSizes, allReplicas: readonly ReplicaLayout[]) => {
    const namesFollower =
      allReplicas.filter(({ offRingSizes }) => offRingSizes === undefined).length <= SMALL_CLUSTER_SIZE;
    placement = { replica, sizes, namesFollower };
    body.applyLayout(replica, sizes);
    card.applyLayout(replica.card, sizes, replica.lossNote);
    card.labelCells(replica === allReplicas[0] ? "log" : "");
  };

  const draw = (model: ReplicaViewModel, strip: LogFigureView, uiState: ReplicaUiState) => {
    if (placement === undefined) return;
    const { sizes, replica, namesFollower } = placement;
    const { detail, isTerse, backlogLines, textSize, hasNote, cellWidth } = sizes;
    const { realNow, isSlowMotion, isAnimated, isOpen, lostCount } = uiState;
    const isPlainDetail = detail === "plain";
    // A learner's ring fills up as it catches up.
    body.glyph.draw(model, model.nonVoter?.isRemoved === false ? model.nonVoter.progress : undefined);
    card.cells.draw(strip, isAnimated);
    writeAttributes(card.cells.rule, { class: model.isLossPending ? "stage-at-risk" : "lost" });
    const lag = lagFilter.isSettled(model.lag !== "", realNow, isSlowMotion) ? model.lag : "";
    const queueDepth = queueFilter.isSettled(model.queueDepth > 0, realNow, isSlowMotion) ? model.queueDepth : 0;
    const textKey = `${model.shape} ${model.roleText} ${model.votes?.held} ${model.note.kind} ${model.doomedCount} ${lostCount} ${model.nonVoter?.isRemoved}`;
    if (!body.isTextThrottled(textKey, uiState)) {
      // The name of the log follows its last cell, which is not always at the end of the row.
      const cells = isPlainDetail ? strip.terms.findLastIndex((term) => term > 0) + 1 : strip.cells.length;
      card.widen(cells * cellWidth);
      const [isFull, hasLossLine] = [detail === "full", replica.lossNote !== undefined];
      const facts = { lag, queueDepth, isTerse };
      const text = isPlainDetail
        ? simpleCardText(model, {
            ...facts,
            backlogLines,
            textSize,
            missingCount: strip.cells.filter(({ term }, index) => term === 0 && strip.terms[index]).length,
            lostCount,
            hasLossLine,
            hasCopyLabel: sizes.copySpace !== undefined,
            namesFollower: namesFollower && !sizes.hidesLog,
          })
        : detailedCardText(model, { ...facts, isFull, hasNote });
      card.setText(text, isPlainDetail ? hasLossLine : isFull || (detail === "short" && isOpen));
    }
    body.draw(model, uiState);
  };

  return { applyLayout, draw, card: card.element, remove: body.remove };
}
