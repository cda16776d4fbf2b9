/** The footer of the shard grid: "What if" buttons and a legend of the symbols on screen. */

import type { Ref } from "react";
import type { ShardedClusterFrame } from "../../../../../model/protocol/frame.ts";
import type { MergedAnswer } from "../../../../../model/protocol/shards/shards.ts";
import { canAddMachine } from "../../../../narration/shards/rebalancePlan.ts";
import { selectClusterKindText } from "../../../../store/clusterKindText.ts";
import { findGroup, getRoleLabels, roleOfMember } from "../../../../store/controller/controllerStatusText.ts";
import { hasOpenQuestion, isLessonOpen, selectLessonProgress } from "../../../../store/lessons/lessonProgress.ts";
import type { HypotheticalChange } from "../../../../store/selection/selectionState.ts";
import { getRunningMachinesInZone } from "../../../../store/shards/shardedSelectors.ts";
import { shapeOfRole } from "../../../drawing/figures/replicaViewModel.ts";
import { actionById } from "../../../shared/actions/actions.ts";
import { formatShortcut, performAction } from "../../../shared/actions/performAction.ts";
import { isEmbedded } from "../../../shared/browser/embedUrl.ts";
import { Button } from "../../../shared/controls/Button.tsx";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { MemberMark } from "../stage/MemberMark.tsx";
import { messagesPerSquare } from "./LoadIndicators.tsx";
import { createWhatIfAction } from "./machineMenus.ts";
import { showsQueriedMarks } from "./useDisplayedSearch.ts";
import { useMessageLegend } from "./useMessageLegend.ts";

interface GridFooterProps {
  readonly ref: Ref<HTMLDivElement>;
  readonly sharded: ShardedClusterFrame;
  readonly previewedChange: HypotheticalChange["kind"] | undefined;
  /** The searches shown beside the grid. */
  readonly answers: readonly MergedAnswer[];
  /** True if two searches are shown side by side, which hides their result dots. */
  readonly isCompared: boolean;
  /** True if the grid shows placeholders for new replicas. */
  readonly showsReplacements: boolean;
  /** True if the grid marks cells that replicas have left. These use the same ring as the placeholders. */
  readonly hasMoved: boolean;
}

function WhatIfButtons({ sharded, previewedChange }: Pick<GridFooterProps, "sharded" | "previewedChange">) {
  const services = useServices();
  const previewAction = actionById("suppose");
  // During lessons and presentations the key means something else, and on an embedded page it does nothing.
  const hasShortcut = useViewState((state) => !(isEmbedded() || state.isPresenting || isLessonOpen(state)));
  const join = createWhatIfAction(previewedChange === "joins" ? undefined : { kind: "joins" });
  const zone = sharded.config.zones?.find(({ name }) => getRunningMachinesInZone(sharded, name).length > 0)?.name;
  const darken = createWhatIfAction(
    previewedChange === "dark" || zone === undefined ? undefined : { kind: "dark", zone },
  );
  return (
    <>
      <Button aria-pressed={previewedChange === "dies"} onClick={() => void performAction(previewAction, services)}>
        What if one fails? {hasShortcut ? <kbd>{formatShortcut(previewAction.key ?? "")}</kbd> : null}
      </Button>
      {canAddMachine(sharded) ? (
        <Button aria-pressed={previewedChange === "joins"} onClick={() => join(services)}>
          What if one joins?
        </Button>
      ) : null}
      {zone === undefined ? null : (
        <Button aria-pressed={previewedChange === "dark"} onClick={() => darken(services)}>
          What if a zone fails?
        </Button>
      )}
    </>
  );
}

function hasWaited({ parts, startedAt, endedAt }: MergedAnswer): boolean {
  return (
    endedAt > startedAt &&
    parts.some(
      ({ outcome, queriedReplicas }) => outcome === "silent" || outcome === "skipped" || queriedReplicas.length > 1,
    )
  );
}

function hasMissed({ missing = [] }: MergedAnswer): boolean {
  return missing.some(({ why }) => why === "notAsked" || why === "omitted");
}

export function GridFooter({
  ref,
  sharded,
  previewedChange,
  answers,
  isCompared,
  showsReplacements,
  hasMoved,
}: GridFooterProps) {
  const { copySign } = useViewState(selectClusterKindText);
  const marksQueried = useViewState(showsQueriedMarks);
  const hasLegend = useViewState((state) => showsQueriedMarks(state) || state.isPresenting);
  const isOpen = useViewState(hasOpenQuestion);
  // A presented lesson asks its own what-if questions and needs the space.
  const hasButtons = useViewState((state) => !(state.isPresenting && selectLessonProgress(state) !== undefined));
  const size = messagesPerSquare(sharded);
  const { hasVotes, hasSnapshotChunks, maxEntryCount } = useMessageLegend();
  const hasCandidate = sharded.shards.some(({ replicas }) =>
    replicas.some((replica) => shapeOfRole(replica) === "candidate"),
  );
  const rings = [...(showsReplacements ? ["new replica"] : []), ...(hasMoved ? ["replica moved away"] : [])];
  const group = findGroup(sharded.shards[0]);
  const roles = new Set(group?.members.map((member) => roleOfMember(group, member)));
  const legendItems = [
    [copySign.sign, copySign.words, true],
    ["inSync", "in sync", sharded.shards[0]?.controller !== undefined],
    ["asked", "queried", marksQueried && answers.length > 0],
    ["found", "item found", answers.length > 0 && !isCompared],
    ["missed", "near, but missed", !isOpen && answers.some(hasMissed)],
    ["waited", "time without a reply", answers.some(hasWaited)],
    ["new", rings.join(", or "), rings.length > 0],
    [
      "pile",
      size === 1 ? "1 queued message" : `${size} queued messages`,
      sharded.machines.some(({ utilization }) => utilization > 0),
    ],
    ["votes", "election", hasCandidate || hasVotes],
    ["piece", "snapshot chunk", hasSnapshotChunks],
    ["counted", `×${maxEntryCount}: writes in one message`, maxEntryCount > 0],
  ] as const;
  return (
    <div ref={ref} className="shards-foot row wrap muted pad-y-1" data-legend={hasLegend}>
      {hasButtons ? <WhatIfButtons sharded={sharded} previewedChange={previewedChange} /> : null}
      <ul className="flex gap-4 wrap" aria-hidden="true">
        {legendItems.map(([symbol, text, isUsed]) =>
          hasLegend && isUsed ? (
            <li key={symbol} data-sign={symbol}>
              {text}
            </li>
          ) : null,
        )}
        {[...roles].sort().map((role) => (
          <li key={role}>
            <MemberMark member={role} /> {getRoleLabels(sharded.shards[0])[role]}
          </li>
        ))}
        {previewedChange === "dies" || previewedChange === "leaves" ? <li>select another machine</li> : null}
        {previewedChange === "dark" ? <li>select another zone</li> : null}
      </ul>
    </div>
  );
}
