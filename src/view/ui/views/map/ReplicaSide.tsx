/** One replica's half of the comparison: its name, its index, the picture of its search, and the result in words. */

import type { ReactNode } from "react";
import type { ReplicaId } from "../../../../base/ids.ts";
import type { PathNode } from "../../../../model/protocol/search/indexReports.ts";
import type { SearchRoute, Target } from "../../../layout/search/searchTarget.ts";
import { displayName } from "../../../names/shownNames.ts";
import { formatSimilarity } from "../../../narration/search/similarityText.ts";
import type { ReplicaSearch } from "../../../store/search/searchPair.ts";
import { summarizeSearchFaults } from "../../../store/search/searchTable.ts";
import { useEqualViewState, useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { useHighlightedMember } from "../../teaching/lessons/LessonMarkers.tsx";
import { listReplicaMembers } from "../parts/compactCluster/clusterMembers.ts";
import { MemberGlyph } from "../parts/compactCluster/MemberGlyph.tsx";
import { explainMissingPath, PathSteps, summarizePath } from "../parts/search/PathSteps.tsx";
import { IndexIndicator } from "./IndexIndicator.tsx";
import { SearchCost } from "./SearchCost.tsx";
import { type GraphLink, TargetFigure } from "./TargetFigure.tsx";
import { describeItemMark } from "./TargetMarks.tsx";
import type { Playback } from "./useHops.ts";

export interface Side {
  readonly search: ReplicaSearch;
  readonly route: SearchRoute | undefined;
  readonly points: readonly PathNode[];
  readonly graph: readonly GraphLink[] | undefined;
  /** The replica whose index this side shows instead of its own. */
  readonly copiedFrom?: ReplicaId;
  /** The name of the item at the entry point. Empty if the map does not know the item. */
  readonly startName: string;
}

export function describeRecall({ replicaId, alive, recall, outOf }: ReplicaSearch): string {
  const name = displayName(replicaId);
  if (!alive) return explainMissingPath(name, false);
  if (outOf === 0) return `${name} has no acknowledged items to find`;
  if (outOf === 1) return `${name} ${recall === 1 ? "finds" : "misses"} the best match`;
  return `${name} finds ${recall} of the ${outOf} best matches`;
}

/** True if the index has a better match than its top result, but no link from that result leads to one. */
function isDeadEnd({ path, items }: ReplicaSearch): boolean {
  const [top] = items;
  return path !== undefined && items.some(({ mark, score }) => mark === "skipped" && score > (top?.score ?? score));
}

function describeRoute({ stops }: SearchRoute, target: Target): string {
  const [start, end] = [stops[0], stops.at(-1)].map((stop) => formatSimilarity(stop?.score ?? 0, target.decimals));
  return stops.length === 1 ? `Similarity ${end} at the start.` : `Similarity goes from ${start} to ${end}.`;
}

interface OutcomeProps extends Pick<Side, "search" | "route"> {
  readonly target: Target;
  readonly isStuck: boolean;
  readonly hasTwoModels: boolean;
}

function Outcome({ search, route, target, isStuck, hasTwoModels }: OutcomeProps): ReactNode {
  const { replicaId, alive, recall, outOf, items, faults } = search;
  const top = items.find(({ isReturned }) => isReturned);
  // The picture and the headline already say what the index missed.
  const faultsText = summarizeSearchFaults({ alive, faults: { ...faults, skipped: 0, moved: 0 } });
  return (
    <>
      <p className={`target-recall bold ${recall < outOf ? "warning" : ""}`}>{describeRecall(search)}</p>
      {alive && faultsText !== "correct" ? <p className="target-detail">{faultsText}</p> : null}
      {top === undefined ? null : (
        <p>
          Top result: <b>{top.name}</b>
        </p>
      )}
      {top === undefined ? null : (
        <p className="muted target-detail">
          {route === undefined ? explainMissingPath(displayName(replicaId), true) : describeRoute(route, target)}
          {isStuck ? " No link leads closer." : ""}
          {hasTwoModels && faults.skipped > 0 ? " Items with the other model’s embeddings cannot be found." : ""}
        </p>
      )}
    </>
  );
}

/** Everything that the picture shows, for screen readers. */
function Transcript({ search: { items, path } }: Pick<Side, "search">): ReactNode {
  return (
    <div className="sr-only">
      <ul aria-label="Results and missed matches">
        {items.map((item) => (
          <li key={item.id}>
            {item.name}: {describeItemMark(item)}
          </li>
        ))}
      </ul>
      {path === undefined ? null : (
        <>
          <p>{summarizePath(path)}</p>
          <PathSteps steps={path.steps} />
        </>
      )}
    </div>
  );
}

interface ReplicaSideProps extends Side {
  readonly target: Target;
  readonly playback: Playback;
  /** Replaces the replica's role, where the user can choose another replica. */
  readonly chooser: ReactNode;
}

export function ReplicaSide({
  search,
  route,
  points,
  graph,
  copiedFrom,
  startName,
  target,
  playback,
  chooser,
}: ReplicaSideProps): ReactNode {
  const { replicaId, alive } = search;
  const { frames } = useServices();
  const member = useEqualViewState(
    () => frames.latest && listReplicaMembers(frames.latest).find(({ id }) => id === replicaId),
  );
  // While two models are in use, even a perfect index misses matches.
  const hasTwoModels = useViewState(({ embedding }) => embedding !== undefined && embedding.remainingItems > 0);
  const isHighlighted = useHighlightedMember() === replicaId;
  const isStuck = isDeadEnd(search) && !hasTwoModels;
  const isFinished = playback.hops === Number.POSITIVE_INFINITY;
  const name = displayName(replicaId);
  const start = route?.stops[0];
  return (
    <section className="target-side" aria-label={`Search on ${name}`} data-looked={isHighlighted ? "" : undefined}>
      <div className="target-head">
        <div className="row">
          {member === undefined ? null : <MemberGlyph member={member} />}
          {chooser ?? (
            <span className="strong">
              {copiedFrom === undefined ? member?.role : `if it had ${displayName(copiedFrom)}’s graph`}
            </span>
          )}
        </div>
        {copiedFrom === undefined ? <IndexIndicator replicaId={replicaId} /> : null}
      </div>
      <TargetFigure
        label={`${name}’s items around the query. The more similar an item is, the closer it is to the centre.`}
        target={target}
        points={points}
        graph={graph}
        route={route}
        items={search.items}
        playback={playback}
        isDeadEnd={isStuck}
      />
      <div className="target-text">
        {alive ? <SearchCost search={search} /> : null}
        {isFinished || !alive ? (
          <Outcome search={search} route={route} target={target} isStuck={isStuck} hasTwoModels={hasTwoModels} />
        ) : null}
        {isFinished ? <Transcript search={search} /> : null}
        {isFinished || start === undefined ? null : (
          <p className="muted">
            {name}’s search starts at {startName === "" ? "an item" : <b className="text-main">{startName}</b>}, with
            similarity {formatSimilarity(start.score, target.decimals)}.
          </p>
        )}
      </div>
    </section>
  );
}
