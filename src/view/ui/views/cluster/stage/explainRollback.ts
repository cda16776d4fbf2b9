/**
 * Builds the "why?" query for acknowledged writes that a replica will roll back. Before the loss is recorded, it asks
 * why the current leader lacks the last such write. Afterwards, it asks why that write was lost.
 */

import type { ReplicaId } from "../../../../../base/ids.ts";
import type { WhyQuestion } from "../../../../../model/protocol/events/chronicle.ts";
import { toWhyQuestion } from "../../../../../model/protocol/events/outcomeCauses.ts";
import type { Frame } from "../../../../../model/protocol/frame.ts";
import type { ViewState } from "../../../../store/viewStore.ts";
import { findLiveLeader } from "../../../drawing/figures/replicaViewModel.ts";
import type { MenuEntry } from "./menuEntry.ts";

/** The last crossed-out entry in the drawn log of `replicaId`. */
function findLastStruckEntry({ replicas, stripIndices }: Frame, replicaId: ReplicaId) {
  const strip = replicas.find((replica) => replica.replicaId === replicaId)?.logCells ?? [];
  const index = strip.findLastIndex(({ isDoomed }) => isDoomed);
  const [cell, logIndex] = [strip[index], stripIndices[index]];
  return cell === undefined || logIndex === undefined ? undefined : { term: cell.term, logIndex };
}

/** Returns undefined if the replica shows no such entries or there is no leader. */
export function buildRollbackQuery(
  replicaId: ReplicaId,
  { eventFeed }: ViewState,
  frame: Frame,
): WhyQuestion | undefined {
  const entry = findLastStruckEntry(frame, replicaId);
  const leader = findLiveLeader(frame);
  if (entry === undefined || leader === undefined) return undefined;
  const loss = eventFeed.find(
    ({ fact }) =>
      fact.kind === "writeLost" && fact.version.term === entry.term && fact.version.logIndex === entry.logIndex,
  );
  if (loss !== undefined) return toWhyQuestion(loss);
  return { kind: "unapplied", at: frame.virtualNow, replicaId: leader, version: entry, id: "" };
}

/** The menu entry that asks why acknowledged writes of a replica will be rolled back; empty if none will be. */
export function explainRollbackEntries(
  replicaId: ReplicaId,
  state: ViewState,
  frame: Frame | undefined,
): readonly MenuEntry[] {
  const count = state.replicas.find((replica) => replica.replicaId === replicaId)?.doomedCount ?? 0;
  const question = frame === undefined || count === 0 ? undefined : buildRollbackQuery(replicaId, state, frame);
  if (question === undefined) return [];
  return [{ id: "why", name: "Explain the rollback", perform: ({ store }) => store.getState().askWhy(question) }];
}
