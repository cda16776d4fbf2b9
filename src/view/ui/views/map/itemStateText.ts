/** Describes how items are replicated, for the map's labels. */

import type { ReplicaItemState } from "../../../../model/protocol/replication/replicaContents.ts";
import { judgeItems } from "../../../narration/search/searchSourceText.ts";
import { formatNames } from "../../../store/format.ts";
import type { MapModel, MapReplicaFilter } from "../../drawing/vectors/mapModel.ts";

const STATE_PHRASES: Readonly<Record<Exclude<ReplicaItemState, "held">, (name: string) => string>> = {
  absent: (name) => `is not on ${name}`,
  missing: (name) => `has not reached ${name} yet`,
  unsearchable: (name) => `awaits a refresh on ${name}`,
  onItsWay: (name) => `has yet to be applied on ${name}`,
  outdated: (name) => `is stale on ${name}`,
  ghost: (name) => `was deleted but is still on ${name}`,
  unconfirmed: (name) => `is on ${name} but not yet acknowledged`,
  unconfirmedDelete: (name) => `is deleted on ${name}, but the delete is not yet acknowledged`,
  atRisk: (name) => `has a write at risk, which ${name} never got`,
  lost: (name) => `was lost on ${name}`,
};

/** Returns a phrase such as "is not on r2 yet", for one replica or all live ones. Empty if nothing is wrong. */
export function describeItemState(model: MapModel, filter: MapReplicaFilter, position: number): string {
  const replicas = (model.holdings?.replicas ?? []).filter(
    ({ alive, replicaId }) => alive && (filter === "all" || filter === replicaId),
  );
  const states = replicas.map(({ replicaId }) => ({ replicaId, itemState: model.itemStateAt(replicaId, position) }));
  const kinds = [...new Set(states.map(({ itemState }) => itemState))];
  return kinds
    .flatMap((kind) => {
      if (kind === "held") return [];
      return [
        STATE_PHRASES[kind](
          formatNames(states.filter(({ itemState }) => itemState === kind).map(({ replicaId }) => replicaId)),
        ),
      ];
    })
    .join("; ");
}

/** A minimap's caption, such as "3 stale". */
export function describeReplicaGaps(
  model: MapModel,
  { replicaId, alive }: { readonly replicaId: Exclude<MapReplicaFilter, "all">; readonly alive: boolean },
): string {
  if (!alive) return "no map";
  return judgeItems((itemState) => model.countOf(replicaId, itemState))?.label ?? "none stale";
}
