/** The map as a list: the items that are wrong on some replica, or those in the visible part of the map. */

import { useStore } from "zustand";
import { REPLICA_ITEM_STATES } from "../../../../model/protocol/replication/replicaContents.ts";
import { STATES_BY_SEVERITY } from "../../../layout/search/mapLayout.ts";
import { shownName } from "../../../names/shownNames.ts";
import { formatCount } from "../../../store/format.ts";
import { Swatch } from "../../drawing/productImages/Swatch.tsx";
import { SegmentedControl } from "../../shared/controls/SegmentedControl.tsx";
import { useItemHighlight } from "../../shared/controls/useItemHighlight.ts";
import { useView } from "../../shared/hooks/appContext.ts";
import { ItemStateIcon } from "./ItemStateIcon.tsx";
import { ITEM_STATE_LABELS } from "./itemStateIcons.ts";
import type { MapModel, MapReplicaFilter } from "./mapModel.ts";
import type { MapScene } from "./mapScene.ts";

const MAX_LISTED_ITEMS = 100;

/** Indices of the items that are not in their normal state, most severe first. */
function differencesOf(model: MapModel, shown: MapReplicaFilter): readonly number[] {
  const standings = model.standingsOf(shown);
  const rank = REPLICA_ITEM_STATES.map((holding) => STATES_BY_SEVERITY.indexOf(holding));
  const held = STATES_BY_SEVERITY.indexOf("held");
  const found: number[] = [];
  for (let position = 0; position < model.size; position += 1) {
    if ((rank[standings[position] ?? 0] ?? 0) > held) found.push(position);
  }
  return found.sort((a, b) => (rank[standings[b] ?? 0] ?? 0) - (rank[standings[a] ?? 0] ?? 0) || a - b);
}

function describeLocation(model: MapModel, shown: MapReplicaFilter, position: number): string {
  if (shown !== "all") return "";
  const wanted = model.standingsOf(shown)[position];
  const at = (model.holdings?.replicas ?? []).filter(({ alive, standings }) => alive && standings[position] === wanted);
  return ` on ${at.map(({ replicaId }) => shownName(replicaId)).join(", ")}`;
}

interface RowProps {
  readonly model: MapModel;
  readonly shown: MapReplicaFilter;
  readonly position: number;
  readonly onAsk: (position: number) => void;
}

function ItemRow({ model, shown, position, onAsk }: RowProps) {
  const pointing = useItemHighlight(model.ids[position] ?? "");
  const payload = model.payloads[position];
  const holding = model.standingAt(shown, position);
  if (payload === undefined) return null;
  return (
    <li>
      <button
        type="button"
        className="map-item row wide ink fine round target pad-x-1"
        onClick={() => onAsk(position)}
        {...pointing}
      >
        <ItemStateIcon holding={holding} />
        <Swatch payload={payload} />
        <span className="map-item-name one-line grow">{payload.name}</span>
        <span className="quiet unbroken">
          {ITEM_STATE_LABELS[holding]}
          {holding === "held" ? "" : describeLocation(model, shown, position)}
        </span>
      </button>
    </li>
  );
}

function describeNoDifferences(large: MapReplicaFilter, isDown: boolean): string {
  if (isDown) return large === "all" ? "No replica is running." : `${shownName(large)} is not running.`;
  return `No differences on ${large === "all" ? "any running replica" : shownName(large)}.`;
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
  const large = useStore(scene.store, (state) => state.large);
  const listed = useStore(scene.store, (state) => state.listed);
  const inSight = useStore(scene.store, (state) => state.inSight);
  useStore(scene.store, (state) => state.version);
  const { model } = scene;
  const positions = listed === "inSight" ? inSight : differencesOf(model, large);
  const more = positions.length - MAX_LISTED_ITEMS;
  const replicas = useView((state) => state.replicas);
  const running = replicas.filter(({ alive }) => alive);
  const isDown = large === "all" ? running.length === 0 : running.every(({ replicaId }) => replicaId !== large);
  return (
    <section className="map-list column gap-1 box pad-y-2 pad-x-3" aria-label="Items on the map">
      <SegmentedControl
        label="Items to list"
        value={listed}
        choices={choices}
        onChoose={(value) => scene.store.setState({ listed: value })}
      />
      {positions.length === 0 ? (
        <p className="note">{listed === "inSight" ? "No items are visible." : describeNoDifferences(large, isDown)}</p>
      ) : (
        <ul className="scroller grow">
          {positions.slice(0, MAX_LISTED_ITEMS).map((position) => (
            <ItemRow key={position} model={model} shown={large} position={position} onAsk={onAsk} />
          ))}
        </ul>
      )}
      {more > 0 ? <p className="note">and {formatCount(more)} more</p> : null}
    </section>
  );
}
