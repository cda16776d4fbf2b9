/** The map as a list: the items that are wrong on some replica, or those in the visible part of the map. */

import { useStore } from "zustand";
import { REPLICA_ITEM_STATES } from "../../../../model/protocol/replication/replicaContents.ts";
import { STATES_BY_SEVERITY } from "../../../layout/search/mapLayout.ts";
import { displayName } from "../../../names/shownNames.ts";
import { formatCount } from "../../../store/format.ts";
import { Swatch } from "../../drawing/productImages/Swatch.tsx";
import type { MapModel, MapReplicaFilter } from "../../drawing/vectors/mapModel.ts";
import { SegmentedControl } from "../../shared/controls/SegmentedControl.tsx";
import { useItemHighlight } from "../../shared/controls/useItemHighlight.ts";
import { useViewState } from "../../shared/hooks/appContext.ts";
import { ItemStateIcon } from "./ItemStateIcon.tsx";
import { ITEM_STATE_LABELS } from "./itemStateIcons.ts";
import type { MapScene } from "./mapScene.ts";

const MAX_LISTED_ITEMS = 100;

/** Indices of the items that are not in their normal state, most severe first. */
function differencesOf(model: MapModel, filter: MapReplicaFilter): readonly number[] {
  const standings = model.itemStatesOf(filter);
  const rank = REPLICA_ITEM_STATES.map((status) => STATES_BY_SEVERITY.indexOf(status));
  const heldRank = STATES_BY_SEVERITY.indexOf("held");
  const positions: number[] = [];
  for (let position = 0; position < model.size; position += 1) {
    if ((rank[standings[position] ?? 0] ?? 0) > heldRank) positions.push(position);
  }
  return positions.sort((a, b) => (rank[standings[b] ?? 0] ?? 0) - (rank[standings[a] ?? 0] ?? 0) || a - b);
}

function describeLocation(model: MapModel, filter: MapReplicaFilter, position: number): string {
  if (filter !== "all") return "";
  const status = model.itemStatesOf(filter)[position];
  const holders = (model.holdings?.replicas ?? []).filter(
    ({ alive, itemStates }) => alive && itemStates[position] === status,
  );
  return ` on ${holders.map(({ replicaId }) => displayName(replicaId)).join(", ")}`;
}

interface RowProps {
  readonly model: MapModel;
  readonly filter: MapReplicaFilter;
  readonly position: number;
  readonly onAsk: (position: number) => void;
}

function ItemRow({ model, filter, position, onAsk }: RowProps) {
  const highlight = useItemHighlight(model.ids[position] ?? "");
  const payload = model.payloads[position];
  const status = model.itemStateAt(filter, position);
  if (payload === undefined) return null;
  return (
    <li>
      <button
        type="button"
        className="map-item row full-width text-main small-font rounded tap-target pad-x-1"
        onClick={() => onAsk(position)}
        {...highlight}
      >
        <ItemStateIcon itemState={status} />
        <Swatch payload={payload} />
        <span className="map-item-name truncate grow">{payload.name}</span>
        <span className="muted nowrap">
          {ITEM_STATE_LABELS[status]}
          {status === "held" ? "" : describeLocation(model, filter, position)}
        </span>
      </button>
    </li>
  );
}

function describeNoDifferences(large: MapReplicaFilter, isDown: boolean): string {
  if (isDown) return large === "all" ? "No replica is running." : `${displayName(large)} is not running.`;
  return `No differences on ${large === "all" ? "any running replica" : displayName(large)}.`;
}

const choices = [
  { value: "differences", label: "Differences" },
  { value: "inSight", label: "Visible" },
] as const;

interface MapListProps {
  readonly scene: MapScene;
  readonly onAsk: (position: number) => void;
}

export function MapList({ scene, onAsk }: MapListProps) {
  const large = useStore(scene.store, (state) => state.shownReplica);
  const listMode = useStore(scene.store, (state) => state.listKind);
  const inSight = useStore(scene.store, (state) => state.visibleItems);
  useStore(scene.store, (state) => state.version);
  const { model } = scene;
  const positions = listMode === "inSight" ? inSight : differencesOf(model, large);
  const omittedCount = positions.length - MAX_LISTED_ITEMS;
  const replicas = useViewState((state) => state.replicas);
  const running = replicas.filter(({ alive, membership }) => alive && membership !== "standIn");
  const isDown = large === "all" ? running.length === 0 : running.every(({ replicaId }) => replicaId !== large);
  return (
    <section className="map-list column gap-1 box pad-y-2 pad-x-3" aria-label="Items on the map">
      <SegmentedControl
        label="Items to list"
        value={listMode}
        choices={choices}
        onChoose={(value) => scene.store.setState({ listKind: value })}
      />
      {positions.length === 0 ? (
        <p className="note">
          {listMode === "inSight" ? "No items are visible." : describeNoDifferences(large, isDown)}
        </p>
      ) : (
        <ul className="scroll-y grow">
          {positions.slice(0, MAX_LISTED_ITEMS).map((position) => (
            <ItemRow key={position} model={model} filter={large} position={position} onAsk={onAsk} />
          ))}
        </ul>
      )}
      {omittedCount > 0 ? <p className="note">and {formatCount(omittedCount)} more</p> : null}
    </section>
  );
}
