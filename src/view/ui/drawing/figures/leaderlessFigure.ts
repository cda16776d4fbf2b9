/** Draws a leaderless replica. Its glyph shows how much it is missing, and its card says why. */
import type { ReplicaLayout } from "../../../layout/stage/stageLayout.ts";
import type { StageSizes } from "../../../layout/stage/stageSizes.ts";
import { FlickerFilter } from "./flickerFilter.ts";
import { detailedLeaderlessCardText, formatLacking, simpleLeaderlessCardText } from "./leaderlessCardText.ts";
import { createLeaderlessGlyph } from "./leaderlessGlyph.ts";
import type { LeaderlessViewModel } from "./leaderlessViewModel.ts";
import { createRecentItemsRow } from "./recentItemsRow.ts";
import { createReplicaCard } from "./replicaCard.ts";
import { createReplicaElement, type ReplicaUiState } from "./replicaElement.ts";
import { glyphTextMetrics } from "./replicaGlyph.ts";

export function createLeaderlessFigure(parent: Element, replicaId: number) {
  const body = createReplicaElement(parent, replicaId, createLeaderlessGlyph);
  const card = createReplicaCard(body.element, createRecentItemsRow);
  card.element.classList.add("stage-peer-card");
  const gapFilter = new FlickerFilter();
  const writeFilter = new FlickerFilter();
  let sizes: StageSizes | undefined;

  const applyLayout = (replica: ReplicaLayout, next: StageSizes) => {
    sizes = next;
    body.applyLayout(replica, next);
    card.applyLayout(replica.card, next);
  };

  /** Draws the replica. `markedId` is the id of the item that has a frame on every replica. */
  const draw = (model: LeaderlessViewModel, markedId: string | undefined, uiState: ReplicaUiState) => {
    if (sizes === undefined) return;
    const role = model.isDown || model.nonVoter ? undefined : model.metadataRole;
    // The followed item's label says what a stand-in is and holds.
    const isBareStandIn = model.isStandIn && !sizes.copySpace;
    const state = model.state || (isBareStandIn && model.hints === undefined ? "empty" : "");
    const displayModel = { ...model, state: role ? (sizes.isTerse ? role.terse : role.words) : state };
    const { realNow, isSlowMotion, isAnimated, isOpen } = uiState;
    // A count of all stale items would seem to contradict the followed item's label.
    const isBehind = gapFilter.isSettled(displayModel.missingCount > 0 && !sizes.hidesLog, realNow, isSlowMotion);
    const isUnsettled = writeFilter.isSettled(
      displayModel.unsettledHue !== undefined || displayModel.replication !== undefined,
      realNow,
      isSlowMotion,
    );
    const stateText = displayModel.state === "" && isSlowMotion ? displayModel.lastTask : displayModel.state;
    body.glyph.draw({
      name: displayModel.name,
      isDown: displayModel.isDown,
      isStandIn: model.isStandIn,
      missingCount: isBehind ? displayModel.missingCount : 0,
      ranges: isBehind ? displayModel.ranges : displayModel.ranges.map(() => true),
      // The followed item's label takes the place of the words that explain the colour, and says more.
      hue: isUnsettled && !sizes.hidesLog ? displayModel.unsettledHue : undefined,
    });
    // The cells need the legend, which comes with protocol marks.
    const cells = sizes.detail === "plain" ? [] : displayModel.cells;
    card.cells.draw(cells, markedId, isAnimated);
    const replication = isUnsettled ? displayModel.replication : undefined;
    const writer = isUnsettled && sizes.detail === "plain" ? model.unsettledWriter : undefined;
    if (!body.isTextThrottled(`${stateText} ${replication?.storedCount} ${writer}`, uiState)) {
      card.widen(cells.length * sizes.cellWidth);
      const { detail, isTerse, hasNote } = sizes;
      const isFull = detail === "full";
      // A disc that is too small for the word leaves the count to the card.
      const staleCount =
        isBehind && !displayModel.isDown && !glyphTextMetrics(sizes.discRadius).showsTermWord
          ? displayModel.missingCount
          : 0;
      const colourText = writer === undefined ? "" : isTerse ? "new write" : `new write via ${writer}`;
      // A card with only this row has no other place for the count.
      const rowText = sizes.visibleParts === "log" && detail === "plain" ? formatLacking(staleCount) : colourText;
      card.labelCells(isBareStandIn ? "stand-in" : rowText);
      const showsLowerRow = isFull || (detail === "short" && isOpen);
      // The followed item's label counts its own hints, and a second count would seem to contradict it.
      const shownModel = sizes.copySpace ? { ...displayModel, hints: undefined } : displayModel;
      if (detail === "plain") card.setText(simpleLeaderlessCardText(shownModel, staleCount, sizes), false);
      else
        card.setText(
          detailedLeaderlessCardText(displayModel, {
            stateText,
            staleCount,
            replication,
            isTerse,
            isFull,
            hasNote,
          }),
          showsLowerRow,
        );
    }
    body.draw(displayModel, uiState);
  };

  return { applyLayout, draw, card: card.element, remove: body.remove };
}
