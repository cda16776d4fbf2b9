/** Describes how items are replicated, for the map's labels. */
import type { ReplicaItemState } from "../../../../model/protocol/replication/replicaContents.ts";
import { formatNames } from "../../../store/format.ts";
import type { MapModel, MapReplicaFilter } from "./mapModel.ts";

const WORDS: Readonly<Record<Exclude<ReplicaItemState, "held">, (where: string) => string>> = {
  absent: (where) => `is not on ${where}`,
  missing: (where) => `has not reached ${where} yet`,
  unsearchable: (where) => `awaits a refresh on ${where}`,
  onItsWay: (where) => `is on its way to ${where}`,
  outdated: (where) => `is stale on ${where}`,
  ghost: (where) => `was deleted but is still on ${where}`,
  unconfirmed: (where) => `is on ${where} but not yet acknowledged`,
  unconfirmedDelete: (where) => `is deleted on ${where}, but the delete is not yet acknowledged`,
  lost: (where) => `was lost on ${where}`,
};

/** Returns a phrase such as "is not on r2 yet", for one replica or all live ones. Empty if nothing is wrong. */
export function describeItemState(model: MapModel, shown: MapReplicaFilter, position: number): string {
  const replicas = (model.holdings?.replicas ?? []).filter(
    ({ alive, replicaId }) => alive && (shown === "all" || shown === replicaId),
  );
  const stands = replicas.map(({ replicaId }) => ({ replicaId, holding: model.standingAt(replicaId, position) }));
  const kinds = [...new Set(stands.map(({ holding }) => holding))];
  return kinds
    .flatMap((kind) => {
      if (kind === "held") return [];
      return [
        WORDS[kind](formatNames(stands.filter(({ holding }) => holding === kind).map(({ replicaId }) => replicaId))),
      ];
    })
    .join("; ");
}

/** A minimap's caption, such as "lacks 3". */
export function describeReplicaGaps(
  model: MapModel,
  { replicaId, alive }: { readonly replicaId: Exclude<MapReplicaFilter, "all">; readonly alive: boolean },
): string {
  if (!alive) return "no map";
  const counted = (holding: ReplicaItemState) => model.countOf(replicaId, holding);
  const lacking = counted("missing") + counted("onItsWay");
  const wrong = lacking + counted("outdated") + counted("ghost");
  const lost = counted("lost");
  if (lost > 0) return wrong > 0 ? `${lost} lost, ${wrong} wrong` : `${lost} lost`;
  const unsearchable = counted("unsearchable");
  if (wrong === 0) return unsearchable > 0 ? `${unsearchable} to refresh` : "up to date";
  return wrong === lacking ? `${lacking} missing` : `${wrong} wrong`;
}
