/**
 * Fills the box of a leaderless replica. Its header is coloured while the replica has a write that has not reached every
 * replica. Protocol marks add the recently written items, and the hash ranges below the header.
 */

import { scaleBand } from "d3";
import { plural } from "../../../../base/formatText.ts";
import { ZERO } from "../../../../base/units.ts";
import { isRoomyBox, type StageSizes } from "../../../layout/stage/stageSizes.ts";
import { formatCount } from "../../../store/format.ts";
import { describeLag } from "./backlogText.ts";
import type { BoxContent } from "./boxContent.ts";
import { appendSvg, writeAttribute } from "./domUpdates.ts";
import { FlickerFilter } from "./flickerFilter.ts";
import { ENVELOPE_SIZE, envelopePaths } from "./hintIcon.ts";
import type { LeaderlessViewModel, ReplicationProgress } from "./leaderlessViewModel.ts";
import { createRecentItemsRow } from "./recentItemsRow.ts";
import type { ReplicaBox, ReplicaUiState } from "./replicaBox.ts";
import { repeatPath, type TextSpan } from "./textLine.ts";

/** The envelope has the coordinator's colour. */
function buildHintSpan({ hints, hue, isStandIn }: LeaderlessViewModel, sizes: StageSizes): TextSpan {
  if (hints === undefined) return { text: isStandIn ? "empty" : "" };
  const [filled, hollow] = envelopePaths(ENVELOPE_SIZE.width, ENVELOPE_SIZE.height);
  return {
    text: `${isRoomyBox(sizes) ? plural(hints.count, "hint") : formatCount(hints.count)} ${hints.receivers}`,
    icons: { kind: "envelope", ...ENVELOPE_SIZE, filled, hollow, hue, isCentred: true },
  };
}

/** One square per replica, filled once the write is on its disk. A bar marks the write quorum. */
function listProgressSpans({ storedCount, total, writeQuorum }: ReplicationProgress, hue: number): readonly TextSpan[] {
  const xOf = (index: number) => 11 * index + (writeQuorum !== undefined && index >= writeQuorum ? 6 : 0);
  const square = (index: number) => `M${xOf(index) + 1} 4h8v8h-8z`;
  const bar = writeQuorum === undefined ? "" : `M${11 * writeQuorum + 2.5} 0V16`;
  const filled = repeatPath(square, 1, 0, storedCount);
  const hollow = repeatPath(square, 1, storedCount, total - storedCount) + bar;
  const icons = { kind: "replicas", width: xOf(total - 1) + 11, height: 16, filled, hollow, hue } as const;
  return [{ text: "", icons }, { text: `${storedCount} of ${total} replicas` }];
}

function describeRole(model: LeaderlessViewModel, sizes: StageSizes, isSlowMotion: boolean): string {
  const { isDown, nonVoter, metadataRole, state, isStandIn, unsettledWriter } = model;
  if (metadataRole && !isDown && !nonVoter) return sizes.isTerse ? metadataRole.terse : metadataRole.words;
  if (state !== "" || isStandIn) return state || "stand-in";
  if (sizes.isTerse) return "";
  if (sizes.scope === "all") return isSlowMotion ? model.lastTask : "";
  // These words explain the header's colour.
  return unsettledWriter === undefined ? "" : `new write via ${unsettledWriter}`;
}

/** `model` has no gaps and no unsettled write while they are too short-lived to show. */
function buildLeaderlessContent(model: LeaderlessViewModel, sizes: StageSizes, uiState: ReplicaUiState): BoxContent {
  const { isDown, isStandIn, missingCount, replication: progress, hue, note } = model;
  const lag = model.lag?.duration === 0 && (isDown || missingCount > 0) ? undefined : model.lag;
  return {
    ...model,
    look: isDown ? "dead" : isStandIn ? "standIn" : "peer",
    hue: model.unsettledHue ?? "settled",
    role: describeRole(model, sizes, uiState.isSlowMotion),
    isRoleObvious: false,
    tally: undefined,
    lostCount: isDown || isStandIn ? 0 : uiState.lostCount,
    term: undefined,
    timer: undefined,
    // The followed item's label counts its own hints, and a second count would seem to contradict it.
    notes: sizes.isFollowing ? [] : [buildHintSpan(model, sizes)],
    details: [...(progress ? listProgressSpans(progress, hue) : []), { text: note, className: "faint" }],
    // The count includes versions that were never acknowledged, so it does not say "stale".
    footer: [{ text: missingCount > 0 ? `lacks ${formatCount(missingCount)}` : "" }],
    lag,
    queue: isStandIn
      ? undefined
      : { depth: missingCount, isBlocked: false, meaning: "the items whose newest version this replica lacks" },
  };
}

/** Returns a function that draws the hash ranges side by side. An entry is true if that range is up to date. */
function createRangeStrip(strip: Element): (ranges: readonly boolean[]) => void {
  const drawing = appendSvg(strip, "svg", "", { viewBox: "0 0 100 5", preserveAspectRatio: "none" });
  const paths = [true, false].map((agrees) => ({
    agrees,
    path: appendSvg(drawing, "path", "stage-range", { "data-differs": agrees ? undefined : "" }),
  }));
  return (ranges) => {
    const lefts = scaleBand(ranges.keys(), [1, 99]).paddingInner(0.2);
    // A range that differs is taller, as well as amber.
    const piece = (index: number, agrees: boolean): string =>
      `M${lefts(index)?.toFixed(1)} 0h${lefts.bandwidth().toFixed(1)}v${agrees ? 2 : 5}H${lefts(index)?.toFixed(1)}z`;
    for (const { agrees, path } of paths)
      writeAttribute(path, "d", ranges.map((value, index) => (value === agrees ? piece(index, agrees) : "")).join(""));
  };
}

export function createLeaderlessFigure(box: ReplicaBox) {
  const items = createRecentItemsRow(box.slots.log);
  const drawRanges = createRangeStrip(box.slots.strip);
  const gapFilter = new FlickerFilter();
  const writeFilter = new FlickerFilter();

  /** `markedId` is the id of the item that has a frame on every replica. */
  const draw = (
    model: LeaderlessViewModel,
    markedId: string | undefined,
    sizes: StageSizes,
    uiState: ReplicaUiState,
  ) => {
    const { realNow, isSlowMotion, isAnimated } = uiState;
    const isBehind = gapFilter.isSettled(model.missingCount > 0, realNow, isSlowMotion) || model.lag?.isLong;
    const hasOpenWrite = model.unsettledHue !== undefined || model.replication !== undefined;
    const isUnsettled = writeFilter.isSettled(hasOpenWrite, realNow, isSlowMotion);
    const hasRanges = sizes.scope === "all" && sizes.footerHeight > 0 && !model.isDown && !model.isStandIn;
    drawRanges(hasRanges ? model.ranges.map((agrees) => agrees || !isBehind) : []);
    if (sizes.rows.log > 0) items.draw(model.cells, markedId, sizes, isAnimated);
    const settledModel = {
      ...model,
      ...(!isBehind && { missingCount: 0, lag: model.lag && describeLag(ZERO, false) }),
      ...(!isUnsettled && { unsettledHue: undefined, unsettledWriter: undefined, replication: undefined }),
    };
    box.draw(buildLeaderlessContent(settledModel, sizes, uiState), uiState);
  };

  return { ...box, draw };
}
