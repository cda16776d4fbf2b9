/** Shows the path of the current query through the layers of a replica's HNSW index, as a diagram and as text. */
import { explainMissingPath, PathSteps, summarizePath } from "../../../views/parts/search/PathSteps.tsx";
import "./searchPath.css";
import { useEffect, useMemo, useState } from "react";
import { errorMessage } from "../../../../../base/formatText.ts";
import type { ReplicaId } from "../../../../../base/ids.ts";
import { indexSettingsOf } from "../../../../../model/protocol/config/effectiveConfig.ts";
import type { SearchPath } from "../../../../../model/protocol/search/indexReports.ts";
import type { SearchComparison } from "../../../../../model/protocol/search/searchComparison.ts";
import { type LayerMark, layoutHnswDiagram } from "../../../../layout/search/hnswDiagram.ts";
import { displayName } from "../../../../names/shownNames.ts";
import { SelectField } from "../../../shared/controls/SelectField.tsx";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { useReplicaIds } from "../../../shared/hooks/useReplicaIds.ts";

/** Width of the picture, in units of the SVG. */
const DIAGRAM_WIDTH = 284;

type PathState =
  | { readonly kind: "loading" }
  | { readonly kind: "failed"; readonly problem: string }
  | { readonly kind: "exact" }
  | { readonly kind: "path"; readonly path: SearchPath };

const LOADING: PathState = { kind: "loading" };

/** Fetches the query's path through a replica's index. The previous path stays visible while loading. */
function usePath(replicaId: ReplicaId | undefined, comparison: SearchComparison): PathState {
  const { session } = useServices();
  const vector = useViewState((state) => state.answeredQuery.vector);
  const [result, setResult] = useState<{ readonly replicaId: ReplicaId; readonly answer: PathState }>();
  useEffect(() => {
    let isCancelled = false;
    if (replicaId === undefined || vector === undefined) return undefined;
    const report = (answer: PathState) => isCancelled || setResult({ replicaId, answer });
    session.query("searchPath", replicaId, vector, comparison.k).then(
      (path) => report(path === undefined ? { kind: "exact" } : { kind: "path", path }),
      (error: unknown) => report({ kind: "failed", problem: errorMessage(error) }),
    );
    return () => {
      isCancelled = true;
    };
  }, [session, replicaId, vector, comparison]);
  return (result?.replicaId === replicaId ? result?.answer : undefined) ?? LOADING;
}

function Mark({ mark }: { readonly mark: LayerMark }) {
  const { x, y, kind, id, score } = mark;
  return (
    <g className="search-path-mark" data-kind={kind} transform={`translate(${x} ${y})`}>
      {kind === "entry" ? <rect x={-4.5} y={-4.5} width={9} height={9} /> : <circle r={kind === "answer" ? 4 : 3} />}
      {kind === "dead" ? <path d="M-3 -3L3 3M-3 3L3 -3" /> : null}
      <title>{`${id}, ${score.toFixed(3)}`}</title>
    </g>
  );
}

function LayerDiagram({ path }: { readonly path: SearchPath }) {
  const diagram = useMemo(() => layoutHnswDiagram(path, DIAGRAM_WIDTH), [path]);
  return (
    <svg
      className="search-path-picture full-width block"
      viewBox={`0 0 ${diagram.width} ${diagram.height}`}
      role="img"
      aria-label={summarizePath(path)}
    >
      {diagram.bands.map(({ layer, top, height }) => (
        <rect
          key={layer}
          className="search-path-band"
          x={0.5}
          y={top + 1.5}
          width={diagram.width - 1}
          height={height - 3}
          rx={3}
        />
      ))}
      {diagram.descent === "" ? null : <path className="search-path-descent" d={diagram.descent} />}
      {diagram.bands.map(({ layer, nodes, top }) => (
        <text key={layer} className="search-path-label small-font" x={8} y={top + 15}>
          {`Layer ${layer}, ${nodes.toLocaleString("en-US")} ${nodes === 1 ? "node" : "nodes"}`}
        </text>
      ))}
      {diagram.marks.map((mark, index) => (
        <Mark key={index} mark={mark} />
      ))}
    </svg>
  );
}

function describeState(name: string, pathState: Exclude<PathState, { kind: "path" }>, isAlive: boolean): string {
  if (isAlive && pathState.kind === "loading") return `Loading ${name}’s search path…`;
  if (isAlive && pathState.kind === "failed") return `Could not load ${name}’s search path: ${pathState.problem}`;
  return explainMissingPath(name, isAlive);
}

export default function HnswSearchPath({ comparison }: { readonly comparison: SearchComparison }) {
  const cluster = useViewState((state) => state.config?.cluster);
  const replicaIds = useReplicaIds();
  const indexedIds = cluster === undefined ? [] : replicaIds.filter((id) => indexSettingsOf(cluster, id) !== undefined);
  const [chosenName, setChosenName] = useState<string>();
  const chosenId = indexedIds.find((id) => displayName(id) === chosenName) ?? indexedIds[0];
  const pathState = usePath(chosenId, comparison);
  const isAlive = comparison.answers.find((answer) => answer.replicaId === chosenId)?.alive !== false;
  if (chosenId === undefined) return null;
  return (
    <section className="divided stack" aria-label="Search path">
      <SelectField
        label="Index of replica"
        isInline
        value={displayName(chosenId)}
        choices={indexedIds.map(displayName)}
        onChoose={setChosenName}
      />
      {pathState.kind !== "path" ? (
        <p className="note">{describeState(displayName(chosenId), pathState, isAlive)}</p>
      ) : (
        <>
          <LayerDiagram path={pathState.path} />
          <p className="note">
            {summarizePath(pathState.path)} Nodes further right are closer to the query. The square is the entry point,
            filled nodes were returned, and crossed nodes are deleted or replaced.
          </p>
          <details className="small">
            <summary>Step by step</summary>
            <PathSteps steps={pathState.path.steps} />
          </details>
        </>
      )}
    </section>
  );
}
