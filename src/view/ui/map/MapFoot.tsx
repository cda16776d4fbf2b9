/** The lower part of the map: how well it keeps neighbours together, progress of a better arrangement, and a legend. */
import { useStore } from "zustand";
import type { Holding } from "../../../model/protocol/holdings.ts";
import { count, percent, plural } from "../../store/format.ts";
import { useView } from "../appContext.ts";
import { Button } from "../controls/Button.tsx";
import { type MapModel, REEMBEDDED } from "./mapModel.ts";
import type { MapScene } from "./mapScene.ts";
import type { Arrangement } from "./mapStore.ts";
import { Sign } from "./Sign.tsx";
import { SIGN_NAMES, SIGNED } from "./signs.ts";

function keptWords({ isOfColours, isArranged, plane }: MapModel, arrangement: Arrangement): string {
  if (isOfColours) return "Across: hue, greys on the left. Down: from light to dark.";
  if (isArranged && arrangement.kind === "there")
    return `On average, ${percent(Math.round(arrangement.kept * 100) / 100)} of the five nearest are among the ten nearest here.`;
  if (plane === undefined) return "";
  const [first, second] = plane.shares;
  const seen = Math.round((first + second) * 1_000) / 1_000;
  return `The two directions in which the items differ most: ${percent(seen)} of all differences.`;
}

/** States of an item that last, so that the legend always explains them. Other states change with every write. */
const LASTING: readonly Holding[] = ["missing", "outdated", "ghost", "lost"];

function Legend({ scene }: { readonly scene: MapScene }) {
  const showsAll = useView((state) => state.showsAll);
  const replicas = scene.model.holdings?.replicas ?? [];
  const used = SIGNED.filter(
    (holding) =>
      (showsAll || LASTING.includes(holding)) &&
      replicas.some(({ replicaId }) => scene.model.countOf(replicaId, holding) > 0),
  );
  // If there are only normal items, no legend is needed.
  if (used.every((holding) => holding === "held")) return null;
  return (
    <ul className="gap-4 line wrap" aria-label="Signs of the map">
      {used.map((holding) => (
        <li key={holding} className="row">
          <Sign holding={holding} />
          {SIGN_NAMES[holding]}
        </li>
      ))}
    </ul>
  );
}

/** The legend of products with old and new embeddings, with their numbers; empty while all have the old one. */
export function ModelsLegend({ scene }: { readonly scene: MapScene }) {
  useStore(scene.store, (state) => state.version);
  const { reembedded, size, isOfColours } = scene.model;
  if (reembedded.size === 0 || isOfColours) return null;
  return (
    <ul className="map-models gap-4 line wrap ink" aria-label="Embeddings of the products">
      <li className="row">
        <span style={{ background: REEMBEDDED }} />
        {plural(reembedded.size, "new embedding")}
      </li>
      <li className="row">
        <span data-old="" />
        {count(size - reembedded.size)} old
      </li>
    </ul>
  );
}

/** The progress of the work that brings similar items together on the map, with a button that cancels it. */
export function Arranging({ scene }: { readonly scene: MapScene }) {
  const arrangement = useStore(scene.store, (state) => state.arrangement);
  if (arrangement.kind === "failed")
    return <p role="status">Neighbours could not be brought together: {arrangement.problem}</p>;
  if (arrangement.kind === "cancelled") return <p role="status">The map stays as it is.</p>;
  if (arrangement.kind !== "working") return null;
  return (
    <div className="row gap-3" role="status">
      Bringing neighbours together …
      <progress
        max={1}
        aria-label="Share of it that is done"
        {...(arrangement.share === 0 ? {} : { value: arrangement.share })}
      />
      <Button onClick={scene.cancelArranging}>Cancel</Button>
    </div>
  );
}

export function MapFoot({ scene }: { readonly scene: MapScene }) {
  useStore(scene.store, (state) => state.version);
  const arrangement = useStore(scene.store, (state) => state.arrangement);
  const showsAll = useView((state) => state.showsAll);
  const { model } = scene;
  return (
    <div className="map-foot quiet" data-over="">
      <Legend scene={scene} />
      <ModelsLegend scene={scene} />
      <Arranging scene={scene} />
      <p>
        {showsAll && model.dimension > 2 && !model.isOfColours
          ? `A place is a list of ${count(model.dimension)} numbers. The map keeps two. `
          : ""}
        {keptWords(model, arrangement).replace(" %", "\u00a0%")}
      </p>
    </div>
  );
}
