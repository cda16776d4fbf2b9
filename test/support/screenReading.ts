// Reads what each part of the screen says about a followed product, as text. It needs a DOM for the timeline's markers.

import { assertDefined } from "../../src/base/assert.ts";
import { clientId } from "../../src/base/ids.ts";
import { seconds, ZERO } from "../../src/base/units.ts";
import { INITIAL_HOLDINGS_CURSOR } from "../../src/model/protocol/replication/replicaContents.ts";
import { describeClientOperation } from "../../src/view/narration/following/clientText.ts";
import { describeEnding, describeOperation } from "../../src/view/narration/following/operationText.ts";
import { rewordViolation } from "../../src/view/narration/guarantees/guaranteeText.ts";
import { selectVerdict } from "../../src/view/narration/guarantees/verdictText.ts";
import { describeFailedQueries, describeFailedWrites } from "../../src/view/narration/requests/counterText.ts";
import { judgeAnswer } from "../../src/view/narration/search/searchSourceText.ts";
import { selectStory } from "../../src/view/narration/selectStory.ts";
import { selectShardedStory } from "../../src/view/narration/shards/shardedStories.ts";
import { formatStoryText } from "../../src/view/narration/storyPhrases.ts";
import { findLossTimes } from "../../src/view/narration/writes/lossTimes.ts";
import { describeReceiptOutcome } from "../../src/view/narration/writes/writeReceiptText.ts";
import { markResults } from "../../src/view/store/search/markedResults.ts";
import { selectTimelineMarks } from "../../src/view/store/timeline/timelineMarks.ts";
import { selectLossFigures } from "../../src/view/store/writes/lostWrites.ts";
import { MapModel } from "../../src/view/ui/drawing/vectors/mapModel.ts";
import { MarkerLayer } from "../../src/view/ui/shell/timeline/markerLayer.ts";
import { describeLosses } from "../../src/view/ui/shell/writeList/writeListText.ts";
import { labelOperation } from "../../src/view/ui/views/history/historyText.ts";
import { ITEM_STATE_LABELS } from "../../src/view/ui/views/map/itemStateIcons.ts";
import { describeReplicaGaps } from "../../src/view/ui/views/map/itemStateText.ts";
import { type ItemWalk, PRODUCT } from "./itemWalk.ts";

function readMarkers({ store }: ItemWalk): readonly string[] {
  const state = store.getState();
  const svg = document.createElementNS("http://www.w3.org/2000/svg", "svg");
  const nothing = () => undefined;
  const callbacks = { label: nothing, onInspect: nothing, onActivate: nothing, onLeave: nothing, describe: () => "" };
  new MarkerLayer(svg, callbacks).draw({
    marks: selectTimelineMarks(state),
    window: { start: ZERO, span: seconds(60) },
    width: 6_000,
    row: { top: 0, height: 16 },
    target: 16,
    lastEventSequence: state.extent.lastSequence,
    losses: selectLossFigures(state),
  });
  return [...svg.querySelectorAll("text")].map(({ textContent }) => textContent);
}

/** What the map and the search tabs say about each running replica, and about the product on it. */
async function readReplicas({ session, item }: ItemWalk) {
  const model = new MapModel(false);
  model.update(await session.query("holdings", INITIAL_HOLDINGS_CURSOR));
  // The other traffic may have deleted the product from every replica.
  const position = model.indexById.get(PRODUCT);
  if (item.copies.some(({ isStopped, isStandIn, applied }) => !isStopped && !isStandIn && applied.length > 0))
    assertDefined(position, "the product on the map");
  const comparison = await session.query("search", assertDefined(item.latest, "the product").embedding.values, 3);
  return comparison.answers
    .filter(({ alive }) => alive)
    .map((answer) => {
      const { products } = markResults(comparison, answer);
      const product = products.filter((result) => result.item.id === PRODUCT);
      return {
        replicaId: answer.replicaId,
        isStaleOnStage: item.copies.some(({ replicaId, isStale }) => replicaId === answer.replicaId && isStale),
        mapCaption: describeReplicaGaps(model, answer),
        mapState: ITEM_STATE_LABELS[position === undefined ? "absent" : model.itemStateAt(answer.replicaId, position)],
        tab: judgeAnswer(products).label,
        tabForProduct: judgeAnswer(product).label,
      };
    });
}

export async function readScreen(walk: ItemWalk) {
  const { session, store, item } = walk;
  const state = store.getState();
  const story = selectShardedStory(state) ?? selectStory(state);
  const history = await session.query("itemHistory", PRODUCT);
  const verdict = selectVerdict(state);
  const rows = item.operations.map((operation) => {
    const receipt = state.receipts.find(({ requestId }) => requestId === operation.requestId);
    return {
      operation,
      text: `${describeOperation(operation)}: ${describeEnding(operation, item.copies.length).text}`,
      receipt: operation.kind === "write" && receipt !== undefined ? describeReceiptOutcome(receipt) : undefined,
    };
  });
  return {
    toolbar: verdict.label,
    isToolbarGreen: verdict.state === "intact",
    dialog: [describeLosses(selectLossFigures(state)), describeFailedWrites(state), describeFailedQueries(state)].join(
      " ",
    ),
    headline: `${story.headline} ${formatStoryText(story)}`,
    caption: walk.story === undefined ? "" : walk.caption,
    // Texts that speak of a loss without counting it.
    lossNotes: [
      rewordViolation(
        state.verdicts.find(({ name }) => name === "AcknowledgedWritesKept")?.message ?? "",
        selectLossFigures(state),
      ),
      findLossTimes(state).size > 0 ? "a product has lost a write" : "",
      story.lossHolder === undefined ? "" : `the stage shows that only r${story.lossHolder} had the lost writes`,
    ],
    acknowledgedByMode: state.modeResults.map(({ acknowledged }) => acknowledged),
    acknowledged: state.requests?.writes.succeeded ?? 0,
    hasConflict: item.conflict.length > 0,
    rows,
    clientLabels: [1, 2, 3].map((client) => describeClientOperation(item.operations, clientId(client))),
    bars: history.operations.map((operation) => ({ operation, text: labelOperation(history, operation) })),
    markers: readMarkers(walk),
    replicas: await readReplicas(walk),
  };
}

export type Screen = Awaited<ReturnType<typeof readScreen>>;
