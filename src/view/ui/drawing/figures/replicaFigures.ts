/** Draws all replicas, using the leader-based or leaderless figure as appropriate. */

import { assertDefined } from "../../../../base/assert.ts";
import type { ReplicaId } from "../../../../base/ids.ts";
import type { Frame } from "../../../../model/protocol/frame.ts";
import type { ReplicaLayout, StageLayout } from "../../../layout/stage/stageLayout.ts";
import type { HiddenSpoiler } from "../../../store/search/indexState.ts";
import { FigureSet } from "./figureSet.ts";
import type { createLeaderlessFigure } from "./leaderlessFigure.ts";
import { createRaftReplicaFigure } from "./raftReplicaFigure.ts";
import type { ReplicaUiState } from "./replicaElement.ts";
import { buildClusterContext, buildReplicaViewModel } from "./replicaViewModel.ts";
import type { LAZY_STAGE_FEATURES } from "./ringTransition.ts";

type UiStateOf = (id: ReplicaId) => ReplicaUiState;

type LazyCode = typeof LAZY_STAGE_FEATURES;
type LeaderlessCode = LazyCode["leaderless"];

const idOf = ({ replicaId }: ReplicaLayout) => replicaId;

export class ReplicaFigures {
  readonly #followers: FigureSet<ReplicaLayout, ReturnType<typeof createRaftReplicaFigure>>;
  readonly #peers: FigureSet<ReplicaLayout, ReturnType<typeof createLeaderlessFigure>>;
  readonly #leaderless: LeaderlessCode | undefined;
  readonly #indicator: LazyCode["indexIndicator"] | undefined;
  #layout: StageLayout | undefined;
  #hasPeers: boolean | undefined;

  /** Without `lazy`, only leader-based clusters can be drawn, and without their index indicators. */
  constructor(parent: Element, lazy: LazyCode | undefined) {
    this.#leaderless = lazy?.leaderless;
    this.#indicator = lazy?.indexIndicator;
    this.#followers = new FigureSet(idOf, ({ replicaId }) => createRaftReplicaFigure(parent, replicaId));
    this.#peers = new FigureSet(idOf, ({ replicaId }) => this.#requireLeaderless().createFigure(parent, replicaId));
  }

  draw(frame: Frame, layout: StageLayout, uiStateOf: UiStateOf, withheld: HiddenSpoiler): void {
    const hasPeers = frame.recentWrites !== undefined;
    // The indicators of the previous layout may have to be hidden.
    const drawsIndexes = layout.sizes.showsIndex || this.#layout?.sizes.showsIndex === true;
    if (layout !== this.#layout || hasPeers !== this.#hasPeers) {
      this.#layout = layout;
      this.#hasPeers = hasPeers;
      const { replicas, sizes } = layout;
      this.#followers.placeAll(hasPeers ? [] : replicas, (figure, replica) =>
        figure.applyLayout(replica, replica.offRingSizes ?? sizes, replicas),
      );
      this.#peers.placeAll(hasPeers ? replicas : [], (figure, replica) =>
        figure.applyLayout(replica, replica.offRingSizes ?? sizes),
      );
    }
    const withIndex = drawsIndexes ? this.#drawIndexes(frame, layout, withheld, uiStateOf) : uiStateOf;
    if (hasPeers) this.#drawPeers(frame, withIndex);
    else this.#drawFollowers(frame, withIndex);
  }

  /** Draws the index indicators, and returns `uiStateOf` with their texts added. */
  #drawIndexes(frame: Frame, layout: StageLayout, withheld: HiddenSpoiler, uiStateOf: UiStateOf): UiStateOf {
    const indicator = this.#indicator;
    if (indicator === undefined) return uiStateOf;
    const texts = new Map<ReplicaId, string>();
    for (const replica of frame.replicas) {
      const { replicaId } = replica;
      const state = indicator.describe(replica, frame, withheld);
      const figure = this.#followers.get(replicaId) ?? this.#peers.get(replicaId);
      const replicaLayout = layout.replicas.find((candidate) => candidate.replicaId === replicaId);
      if (figure !== undefined && replicaLayout !== undefined)
        indicator.drawOnCard(figure.card, replicaLayout.card.width, state);
      if (state !== undefined) texts.set(replicaId, indicator.format(state));
    }
    return (id) => ({ ...uiStateOf(id), indexText: texts.get(id) });
  }

  #requireLeaderless(): LeaderlessCode {
    return assertDefined(this.#leaderless, "the code for leaderless replicas");
  }

  #drawPeers(frame: Frame, uiStateOf: UiStateOf): void {
    const { buildContext, buildViewModel } = this.#requireLeaderless();
    const context = buildContext(frame);
    for (const replica of frame.replicas) {
      const { replicaId, leaderless } = replica;
      if (leaderless === undefined) continue;
      const uiState = uiStateOf(replicaId);
      const markedId = uiState.isSlowMotion ? context.newest?.id : undefined;
      this.#peers.get(replicaId)?.draw(buildViewModel(replica, leaderless, context), markedId, uiState);
    }
  }

  #drawFollowers(frame: Frame, uiStateOf: UiStateOf): void {
    const cluster = buildClusterContext(frame);
    const { stripIndices: indices, replicas, virtualNow } = frame;
    const terms = indices.map((_, index) => Math.max(...replicas.map(({ logCells }) => logCells[index]?.term ?? 0)));
    for (const replica of replicas) {
      const { commitIndex, lastApplied } = replica.status;
      const { logCells: cells, lastLogIndex, doomedCount } = replica;
      const strip = { cells, indices, commitIndex, lastApplied, lastLogIndex, doomedCount, terms, hues: cluster.hues };
      const model = buildReplicaViewModel(replica, cluster, virtualNow);
      this.#followers.get(replica.replicaId)?.draw(model, strip, uiStateOf(replica.replicaId));
    }
  }
}
