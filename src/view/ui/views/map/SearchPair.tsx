/** One search on two replicas, side by side. Each picture has the query in its centre. */
import "./searchPair.css";
import { type ReactNode, useEffect, useMemo, useRef, useState } from "react";
import { useStore } from "zustand";
import { formatCount } from "../../../../base/formatText.ts";
import type { ReplicaId } from "../../../../base/ids.ts";
import type { ReplicaPair } from "../../../../model/protocol/search/searchComparison.ts";
import { createTarget, findRoute, type Target } from "../../../layout/search/searchTarget.ts";
import { displayName } from "../../../names/shownNames.ts";
import { getCurrentScene, selectLessonProgress } from "../../../store/lessons/lessonProgress.ts";
import { countVisibleSearches, listScriptedSearches } from "../../../store/lessons/lessonSearches.ts";
import { compareResults, judgeReplicaSearch } from "../../../store/search/searchPair.ts";
import type { MapModel } from "../../drawing/vectors/mapModel.ts";
import { SelectField } from "../../shared/controls/SelectField.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { type BoxSize, useBoxSize } from "../../shared/hooks/useBoxSize.ts";
import { useReplicaIds } from "../../shared/hooks/useReplicaIds.ts";
import { useReportViewReady } from "../../shared/hooks/useViewReady.ts";
import { describeMapStatus } from "./MapSurface.tsx";
import type { MapScene } from "./mapScene.ts";
import { askForExample, LessonPairHeader, PairHeader } from "./PairHeader.tsx";
import { describeRecall, ReplicaSide, type Side } from "./ReplicaSide.tsx";
import { TargetLegend } from "./TargetMarks.tsx";
import { isStoredOn, samplePositions, scoreItems } from "./targetPoints.ts";
import { useHops } from "./useHops.ts";
import { type ShownSearch, usePairedSearch } from "./usePairedSearch.ts";

interface PairScene {
  /** The replicas that answered. The chosen pair differs until its answer arrives. */
  readonly pair: ReplicaPair;
  readonly target: Target;
  readonly sides: readonly Side[];
  /** The number of items that are not drawn. */
  readonly omittedCount: number;
}

/** If one replica was asked twice, its second side stands for `copyHolder` with a copy of that index. */
function buildPicture(model: MapModel, paired: ShownSearch, copyHolder: ReplicaId): PairScene {
  const items = scoreItems(model, paired.query);
  const positions = samplePositions(items);
  const sides = paired.pair.flatMap((id, index): Side | [] => {
    const search = judgeReplicaSearch(paired, id);
    const points = positions.flatMap((position) => (isStoredOn(model, id, position) ? (items[position] ?? []) : []));
    const route = search?.path && findRoute(search.path);
    const startName = model.nameAt(model.indexById.get(route?.stops[0]?.id ?? "") ?? -1);
    if (search === undefined) return [];
    const graph = (search.path?.graph ?? []).flatMap((ends) => {
      const [from, to] = ends.map((end) => items[model.indexById.get(end) ?? -1]);
      return from && to ? { from, to } : [];
    });
    const side = { search, points, graph, route, startName };
    const isCopy = index > 0 && id === paired.pair[0];
    return isCopy ? { ...side, search: { ...search, replicaId: copyHolder }, copiedFrom: id } : side;
  });
  return {
    pair: paired.pair,
    target: createTarget(items, paired.comparison.trueNearest),
    sides,
    omittedCount: items.length - positions.length,
  };
}

/** The space that a replica's text takes beside its picture, or above and below it, in em. */
const TEXT_SPACE = { width: 11, height: 9 } as const;

/** The height of everything above and below the two replicas, in em. */
const FRAME_HEIGHT = { inLesson: 4.5, otherwise: 9 } as const;

/** Chooses the arrangement that gives the largest pictures in a view of this size. */
function chooseArrangement(
  { width, height: fullHeight, em }: BoxSize,
  isLesson: boolean,
): "columns" | "wide" | "stacked" {
  const height = fullHeight - FRAME_HEIGHT[isLesson ? "inLesson" : "otherwise"] * em;
  const [textWidth, textHeight] = [TEXT_SPACE.width * em, TEXT_SPACE.height * em];
  const columns = width < 3 * textWidth ? Number.NEGATIVE_INFINITY : Math.min(width / 2, height - textHeight);
  const wide = Math.min(width / 2 - textWidth, height);
  const stackedSize = Math.min(width - textWidth, height / 2);
  if (columns >= Math.max(wide, stackedSize)) return "columns";
  return wide >= stackedSize ? "wide" : "stacked";
}

/** Choosing the replica of the other side swaps the two. */
function ReplicaChooser({ pair, id }: { readonly pair: ReplicaPair; readonly id: ReplicaId }): ReactNode {
  const { store } = useServices();
  const ids = useReplicaIds();
  const [first, second] = pair;
  const choose = (name: string): void => {
    const chosenId = ids.find((candidate) => displayName(candidate) === name) ?? id;
    const other = chosenId === first || chosenId === second ? id : undefined;
    if (chosenId !== id)
      store.getState().chooseMapPair(id === first ? [chosenId, other ?? second] : [other ?? first, chosenId]);
  };
  const label = id === first ? "First replica" : "Second replica";
  return (
    <SelectField label={label} isInline value={displayName(id)} choices={ids.map(displayName)} onChoose={choose} />
  );
}

interface SearchPairProps {
  readonly scene: MapScene;
  readonly pair: ReplicaPair;
  readonly isLesson: boolean;
}

export function SearchPair({ scene, pair, isLesson }: SearchPairProps): ReactNode {
  const { services, model } = scene;
  const stage = useStore(scene.store, (state) => state.loadStatus);
  const version = useStore(scene.store, (state) => state.version);
  const isRevealed = useViewState((state) => !isLesson || countVisibleSearches(state) > 0);
  const hasSeveralQueries = useViewState(
    (state) => new Set(listScriptedSearches(state).map(({ text }) => text)).size > 1,
  );
  const isCopied = useViewState((state) => {
    const progress = selectLessonProgress(state);
    return progress !== undefined && getCurrentScene(progress)?.copiedIndex === true;
  });
  const queriedPair = useMemo((): ReplicaPair => (isCopied ? [pair[0], pair[0]] : pair), [isCopied, pair]);
  const { answer: paired, problem } = usePairedSearch(queriedPair);
  const isLoaded = stage.kind === "shown" && model.size > 0;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the model changes in place, and `version` tells when.
  const pairScene = useMemo(
    () => (paired && isLoaded ? buildPicture(model, paired, pair[1]) : undefined),
    [model, version, isLoaded, paired, pair],
  );
  useReportViewReady(pairScene !== undefined || problem !== undefined);
  useEffect(() => {
    if (isLoaded && !isLesson && services.store.getState().query.label === "")
      void askForExample(services, model, pair);
  }, [services, model, pair, isLoaded, isLesson]);

  const root = useRef<HTMLDivElement>(null);
  useEffect(() => {
    // On a small screen, the panel that opened this picture has closed.
    if (!isLesson && document.activeElement?.closest(".map, .panel") === null)
      root.current?.focus({ preventScroll: true });
  }, [isLesson]);

  const [replays, setReplays] = useState(0);
  const sides = pairScene?.sides ?? [];
  const hopCount = Math.max(0, ...sides.map(({ route }) => (route?.stops.length ?? 1) - 1));
  const playback = useHops(isRevealed && pairScene ? `${replays} ${paired?.chosenQuery.label}` : undefined, hopCount);
  const [size, observe] = useBoxSize();
  const status =
    problem === undefined
      ? (describeMapStatus(stage, model.size === 0) ??
        (isLesson ? "Searching…" : "Enter a query to send to both replicas."))
      : `Could not search the replicas: ${problem}`;
  return (
    <div className="target-pair column no-focus-ring" ref={root} tabIndex={-1} data-told={isLesson ? "" : undefined}>
      {isLesson ? (
        <LessonPairHeader
          query={paired?.chosenQuery}
          differsMost={
            isRevealed &&
            hasSeveralQueries &&
            paired !== undefined &&
            compareResults(paired.comparison, paired.pair) === "different"
          }
        />
      ) : (
        <PairHeader
          onExample={() => void askForExample(services, model, pair, true)}
          onReplay={hopCount === 0 ? undefined : () => setReplays(replays + 1)}
        />
      )}
      <div className="target-ruler fill-parent" ref={observe} />
      <div className="target-sides" data-arrangement={chooseArrangement(size, isLesson)}>
        {pairScene === undefined ? (
          <p className="muted whole-row self-centre text-centre" role="status">
            {status}
          </p>
        ) : (
          sides.map((side, position) => (
            <ReplicaSide
              key={position}
              {...side}
              graph={isRevealed ? undefined : side.graph}
              target={pairScene.target}
              playback={playback}
              chooser={isLesson ? undefined : <ReplicaChooser pair={pairScene.pair} id={side.search.replicaId} />}
            />
          ))
        )}
      </div>
      <TargetLegend searches={sides.map(({ search }) => search)} isRevealed={isRevealed} hasHops={hopCount > 0} />
      {pairScene?.omittedCount ? (
        <p className="note">Of the items far from the query, {formatCount(pairScene.omittedCount)} are not drawn.</p>
      ) : null}
      <p className="sr-only" role="status">
        {isLesson || playback.hops < Number.POSITIVE_INFINITY
          ? ""
          : sides.map(({ search }) => describeRecall(search)).join(". ")}
      </p>
    </div>
  );
}
