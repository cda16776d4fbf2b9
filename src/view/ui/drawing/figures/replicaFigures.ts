/** Draws the boxes of all replicas, and lets the lazily loaded features fill their slots. */

import { assertDefined } from "../../../../base/assert.ts";
import type { ReplicaId } from "../../../../base/ids.ts";
import type { Frame } from "../../../../model/protocol/frame.ts";
import type { ReplicaFrame } from "../../../../model/protocol/replication/replicaFrame.ts";
import type { ReplicaLayout } from "../../../layout/stage/clientSlots.ts";
import type { StageLayout } from "../../../layout/stage/stageLayout.ts";
import { createKeyedJoin, type KeyedJoin } from "./keyedJoin.ts";
import type { LazyStageFeatures } from "./lazyStageFeatures.ts";
import type { createLeaderlessFigure } from "./leaderlessFigure.ts";
import { createRaftReplicaFigure } from "./raftReplicaFigure.ts";
import { createReplicaBox, type ReplicaBox, type ReplicaUiState } from "./replicaBox.ts";
import { buildClusterContext, buildReplicaViewModel } from "./replicaViewModel.ts";
import type { VectorField } from "./vectorFeature.ts";

/** Fills the slots of a replica's box, and returns the state with which the rest is drawn. */
type PrepareBox = (replica: ReplicaFrame, slots: ReplicaBox["slots"]) => ReplicaUiState;

const idOf = ({ replicaId }: ReplicaLayout): ReplicaId => replicaId;

export class ReplicaFigures {
  readonly #raftReplicas: KeyedJoin<ReplicaLayout, ReturnType<typeof createRaftReplicaFigure>>;
  readonly #peers: KeyedJoin<ReplicaLayout, ReturnType<typeof createLeaderlessFigure>>;
  readonly #lazy: LazyStageFeatures | undefined;
  #layout: StageLayout | undefined;
  #fields: VectorField[] = [];

  /** Without `lazy`, only leader-based clusters can be drawn. */
  constructor(parent: Element, lazy: LazyStageFeatures | undefined) {
    this.#lazy = lazy;
    const createBox = ({ replicaId }: ReplicaLayout): ReplicaBox =>
      createReplicaBox(parent, replicaId, lazy?.createBacklogFigures);
    this.#raftReplicas = createKeyedJoin(parent, idOf, (replica) => createRaftReplicaFigure(createBox(replica)));
    this.#peers = createKeyedJoin(parent, idOf, (replica) => this.#leaderless.createFigure(createBox(replica)));
  }

  /** The canvases of the boxes. Empty if the boxes have no space for vectors. */
  get fields(): readonly VectorField[] {
    return this.#fields;
  }

  draw(frame: Frame, layout: StageLayout, prepareBox: PrepareBox): void {
    const hasPeers = frame.recentWrites !== undefined;
    // The layout changes with the kind of cluster.
    if (layout !== this.#layout) {
      this.#layout = layout;
      this.#fields = [];
      const placeBox = (box: Pick<ReplicaBox, "applyLayout" | "canvas">, replica: ReplicaLayout): void => {
        box.applyLayout(replica, layout.sizes);
        if (layout.sizes.rows.vectors > 0) this.#fields.push({ replicaId: replica.replicaId, canvas: box.canvas });
      };
      this.#raftReplicas.update(hasPeers ? [] : layout.replicas).each(placeBox);
      this.#peers.update(hasPeers ? layout.replicas : []).each(placeBox);
    }
    if (hasPeers) this.#drawPeers(frame, layout, prepareBox);
    else this.#drawRaftReplicas(frame, layout, prepareBox);
  }

  get #leaderless(): LazyStageFeatures["leaderless"] {
    return assertDefined(this.#lazy?.leaderless, "the code for leaderless replicas");
  }

  #drawPeers(frame: Frame, { sizes }: StageLayout, prepareBox: PrepareBox): void {
    const { buildContext, buildViewModel } = this.#leaderless;
    const context = buildContext(frame);
    this.#peers.each((figure, { replicaId }) => {
      const replica = frame.replicas.find((candidate) => candidate.replicaId === replicaId);
      if (replica?.leaderless === undefined) return;
      const uiState = prepareBox(replica, figure.slots);
      const markedId = uiState.isSlowMotion ? context.newest?.id : undefined;
      figure.draw(buildViewModel(replica, replica.leaderless, context), markedId, sizes, uiState);
    });
  }

  #drawRaftReplicas(frame: Frame, layout: StageLayout, prepareBox: PrepareBox): void {
    const cluster = buildClusterContext(frame, this.#lazy?.describeWriteWait(frame, layout));
    const { stripIndices: indices, replicas, virtualNow } = frame;
    const terms = indices.map((_, index) => Math.max(...replicas.map(({ logCells }) => logCells[index]?.term ?? 0)));
    this.#raftReplicas.each((figure, { replicaId }) => {
      const replica = replicas.find((candidate) => candidate.replicaId === replicaId);
      if (replica === undefined) return;
      const { logCells: cells, lastLogIndex, doomedCount, status } = replica;
      const model = buildReplicaViewModel(replica, cluster, virtualNow);
      const { commitIndex, lastApplied } = status;
      const { isLossPending } = model;
      const strip = {
        cells,
        indices,
        commitIndex,
        lastApplied,
        lastLogIndex,
        doomedCount,
        isLossPending,
        terms,
        hues: cluster.hues,
      };
      figure.draw(model, strip, layout.sizes, prepareBox(replica, figure.slots));
    });
  }
}
