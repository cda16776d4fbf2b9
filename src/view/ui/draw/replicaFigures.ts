/** All replicas on the stage, drawn in the way that suits the kind of their cluster. */
import type { ReplicaId } from "../../../base/ids.ts";
import type { Frame } from "../../../model/protocol/frame.ts";
import type { ReplicaPlace, StageLayout } from "../../layout/stageLayout.ts";
import { FigureSet } from "./figureSet.ts";
import { peerFigure } from "./peerFigure.ts";
import { peerSceneOf, peerStory } from "./peerStory.ts";
import { replicaFigure } from "./replicaFigure.ts";
import type { Attention } from "./replicaNode.ts";
import { clusterOf, replicaStory } from "./replicaStory.ts";

type AttentionOf = (id: ReplicaId) => Attention;

const idOf = ({ replicaId }: ReplicaPlace) => replicaId;

/** Draws all replicas of the stage. */
export class ReplicaFigures {
  readonly #followers: FigureSet<ReplicaPlace, ReturnType<typeof replicaFigure>>;
  readonly #peers: FigureSet<ReplicaPlace, ReturnType<typeof peerFigure>>;
  #layout: StageLayout | undefined;
  #hasPeers: boolean | undefined;

  constructor(parent: Element) {
    this.#followers = new FigureSet(idOf, ({ replicaId }) => replicaFigure(parent, replicaId));
    this.#peers = new FigureSet(idOf, ({ replicaId }) => peerFigure(parent, replicaId));
  }

  /** Draws every replica of a frame at its position in the layout. */
  draw(frame: Frame, layout: StageLayout, attentionOf: AttentionOf): void {
    const hasPeers = frame.written !== undefined;
    if (layout !== this.#layout || hasPeers !== this.#hasPeers) {
      this.#layout = layout;
      this.#hasPeers = hasPeers;
      const { replicas, sizes } = layout;
      this.#followers.placeAll(hasPeers ? [] : replicas, (figure, at) => figure.place(at, at.own ?? sizes));
      this.#peers.placeAll(hasPeers ? replicas : [], (figure, at) => figure.place(at, at.own ?? sizes));
    }
    if (hasPeers) this.#drawPeers(frame, attentionOf);
    else this.#drawFollowers(frame, attentionOf);
  }

  #drawPeers(frame: Frame, attentionOf: AttentionOf): void {
    const scene = peerSceneOf(frame);
    for (const replica of frame.replicas) {
      const { replicaId, peer } = replica;
      if (peer === undefined) continue;
      const attention = attentionOf(replicaId);
      const marked = attention.isUnhurried ? scene.newest?.id : undefined;
      this.#peers.of(replicaId)?.draw(peerStory(replica, peer, scene), marked, attention);
    }
  }

  #drawFollowers(frame: Frame, attentionOf: AttentionOf): void {
    const cluster = clusterOf(frame);
    const { stripIndices: indices, replicas, virtualNow } = frame;
    const terms = indices.map((_, at) => Math.max(...replicas.map(({ strip }) => strip[at]?.term ?? 0)));
    for (const replica of replicas) {
      const { commitIndex, lastApplied } = replica.status;
      const { strip: cells, lastLogIndex } = replica;
      const strip = { cells, indices, commitIndex, lastApplied, lastLogIndex, terms, hues: cluster.hues };
      const story = replicaStory(replica, cluster, virtualNow);
      this.#followers.of(replica.replicaId)?.draw(story, strip, attentionOf(replica.replicaId));
    }
  }
}
