/** Shows the path of the current query through the layers of a replica's HNSW index, as a diagram and as text. */
import "./searchPath.css";
import { useEffect, useMemo, useState } from "react";
import { errorMessage } from "../../../../base/formatText.ts";
import type { ReplicaId } from "../../../../base/ids.ts";
import { indexSettingsOf } from "../../../../model/protocol/effectiveConfig.ts";
import type { SearchPath } from "../../../../model/protocol/indexReports.ts";
import type { SearchComparison } from "../../../../model/protocol/searchComparison.ts";
import { type LayerMark, layoutHnswDiagram } from "../../../layout/hnswDiagram.ts";
import { shownName } from "../../../names/shownNames.ts";
import { SelectField } from "../../controls/SelectField.tsx";
import { useServices, useView } from "../../hooks/appContext.ts";
import { useReplicaIds } from "../../hooks/useReplicaIds.ts";

/** Width of the picture, in units of the SVG. */
const WIDTH = 284;
const MAX_LISTED_STEPS = 24;

type PathState =
  | { readonly kind: "loading" }
  | { readonly kind: "failed"; readonly problem: string }
  | { readonly kind: "exact" }
  | { readonly kind: "path"; readonly path: SearchPath };

const LOADING: PathState = { kind: "loading" };

/** Fetches the query's path through a replica's index. The previous path stays visible while loading. */
function usePath(replicaId: ReplicaId | undefined, comparison: SearchComparison): PathState {
  const { session, store } = useServices();
  const vector = useView((state) => state.question.vector);
  const [asked, setAsked] = useState<{ readonly of: ReplicaId; readonly answer: PathState }>();
  useEffect(() => {
    let isOver = false;
    if (replicaId === undefined || vector === undefined) return undefined;
    const tell = (answer: PathState) => isOver || setAsked({ of: replicaId, answer });
    session.ask("searchPath", replicaId, vector, comparison.k).then(
      (path) => tell(path === undefined ? { kind: "exact" } : { kind: "path", path }),
      (error: unknown) => tell({ kind: "failed", problem: errorMessage(error) }),
    );
    return () => {
      isOver = true;
    };
  }, [session, replicaId, vector, comparison]);
  const answer = asked?.of === replicaId ? asked?.answer : undefined;
  const way = answer?.kind === "path" ? answer.path : undefined;
  useEffect(() => {
    store.setState({ way });
    return () => store.setState({ way: undefined });
  }, [store, way]);
  return answer ?? LOADING;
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
  const picture = useMemo(() => layoutHnswDiagram(path, WIDTH), [path]);
  return (
    <svg
      className="search-path-picture wide block"
      viewBox={`0 0 ${picture.width} ${picture.height}`}
      role="img"
      aria-label={summary(path)}
    >
      {picture.bands.map(({ layer, top, height }) => (
        <rect
          key={layer}
          className="search-path-band"
          x={0.5}
          y={top + 1.5}
          width={picture.width - 1}
          height={height - 3}
          rx={3}
        />
      ))}
      {picture.descent === "" ? null : <path className="search-path-descent" d={picture.descent} />}
      {picture.bands.map(({ layer, nodes, top }) => (
        <text key={layer} className="search-path-label fine" x={8} y={top + 15}>
          {`Layer ${layer}, ${nodes.toLocaleString("en-US")} ${nodes === 1 ? "node" : "nodes"}`}
        </text>
      ))}
      {picture.marks.map((mark, at) => (
        <Mark key={at} mark={mark} />
      ))}
    </svg>
  );
}

function summary({ layers, steps, looked, ef, found }: SearchPath): string {
  const [entry] = steps;
  const nodes = (layers[0] ?? 0).toLocaleString("en-US");
  const from = entry === undefined ? "" : `, starting from ${entry.id} in layer ${entry.layer}`;
  return `Visited ${looked.toLocaleString("en-US")} of ${nodes} nodes${from}, kept the best ${ef} and returned ${found.length}.`;
}

function Steps({ steps }: { readonly steps: SearchPath["steps"] }) {
  const hidden = steps.length - MAX_LISTED_STEPS;
  return (
    <details className="small">
      <summary>Step by step</summary>
      <ol className="points">
        {steps.slice(0, MAX_LISTED_STEPS).map(({ layer, id, score, isDead }, at) => (
          <li key={at}>
            Layer {layer}: <code>{id}</code> {score.toFixed(3)}
            {isDead ? ", deleted or replaced (used only for routing)" : ""}
          </li>
        ))}
      </ol>
      {hidden > 0 ? <p className="note">And {hidden} more.</p> : null}
    </details>
  );
}

function explainMissingPath(name: string, asked: Exclude<PathState, { kind: "path" }>, isAlive: boolean): string {
  if (!isAlive) return `${name} is down.`;
  if (asked.kind === "loading") return `Loading ${name}’s search path…`;
  if (asked.kind === "failed") return `Could not load ${name}’s search path: ${asked.problem}`;
  return `This search is broad enough to scan every item on ${name}, so it is exact.`;
}

export default function HnswSearchPath({ comparison }: { readonly comparison: SearchComparison }) {
  const cluster = useView((state) => state.config?.cluster);
  const present = useReplicaIds();
  const indexed = cluster === undefined ? [] : present.filter((id) => indexSettingsOf(cluster, id) !== undefined);
  const [wanted, setWanted] = useState<string>();
  const chosen = indexed.find((id) => shownName(id) === wanted) ?? indexed[0];
  const asked = usePath(chosen, comparison);
  const isAlive = comparison.answers.find((answer) => answer.replicaId === chosen)?.alive !== false;
  if (chosen === undefined) return null;
  return (
    <section className="part rows" aria-label="Search path">
      <SelectField
        label="Index of replica"
        row
        value={shownName(chosen)}
        choices={indexed.map(shownName)}
        onChoose={setWanted}
      />
      {asked.kind !== "path" ? (
        <p className="note">{explainMissingPath(shownName(chosen), asked, isAlive)}</p>
      ) : (
        <>
          <LayerDiagram path={asked.path} />
          <p className="note">
            {summary(asked.path)} Nodes further right are closer to the query. The square is the entry point, filled
            nodes were returned, and crossed nodes are deleted or replaced. The embedding map shows the same path.
          </p>
          <Steps steps={asked.path.steps} />
        </>
      )}
    </section>
  );
}
