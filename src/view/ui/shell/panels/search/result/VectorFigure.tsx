/** The query's vector, and below it other vectors in the same dimensions and on the same scale. */
import type { ReactNode } from "react";
import {
  chooseColourDimensions,
  chooseDimensions,
  layOutVectorBars,
  type VectorBar,
} from "../../../../../layout/search/vectorBars.ts";
import type { VectorRow } from "../../../../../narration/search/resultExplanation.ts";
import { formatSimilarity } from "../../../../../narration/search/similarityText.ts";
import { COLOUR_CAPTION, describeBars, describeDrawnNumbers } from "../../../../../narration/search/vectorText.ts";
import { formatCount } from "../../../../../store/format.ts";
import { useViewState } from "../../../../shared/hooks/appContext.ts";

interface BarsProps {
  readonly bars: readonly VectorBar[];
  readonly baseline: number;
  /** Undefined in the query's own row. */
  readonly queryBars?: readonly VectorBar[];
}

function Bars({ bars, baseline, queryBars }: BarsProps): ReactNode {
  const toValue = ({ value }: VectorBar): number => value;
  const label = describeBars(bars.map(toValue), queryBars?.map(toValue));
  return (
    <svg
      className="vector-bars block full-width"
      viewBox="0 0 1 1"
      preserveAspectRatio="none"
      role="img"
      aria-label={label}
    >
      <line x2={1} y1={baseline} y2={baseline} vectorEffect="non-scaling-stroke" />
      {bars.map(({ dimension, value, ...box }) => (
        <rect key={dimension} {...box}>
          <title>{`Number ${formatCount(dimension + 1)}: ${formatSimilarity(value)}`}</title>
        </rect>
      ))}
    </svg>
  );
}

interface VectorFigureProps {
  readonly query: Float32Array;
  readonly rows: readonly VectorRow[];
}

export function VectorFigure({ query, rows }: VectorFigureProps): ReactNode {
  const label = useViewState(({ query: { text, label } }) => (text === "" ? label : `“${label}”`));
  const isColour = rows[0]?.vector.item.payload.kind === "colour";
  const dimensions = isColour ? chooseColourDimensions(query) : chooseDimensions(query);
  const layout = layOutVectorBars(dimensions, [query, ...rows.map(({ vector }) => vector.item.embedding.values)]);
  const [queryBars = [], ...otherBars] = layout.rows;
  return (
    <>
      <ul className="vector-rows column" aria-label="Vectors">
        <li className="column">
          <p className="flex justify-between">
            <span className="wrap-anywhere two-lines">{label}</span> <span className="nowrap">your query</span>
          </p>
          <Bars bars={queryBars} baseline={layout.baseline} />
        </li>
        {rows.map(({ role, name, flag, vector, rankText }, index) => (
          <li key={role} className="column border-above" data-vector={role}>
            <p className="flex justify-between">
              <span className="wrap-anywhere">
                {name}{" "}
                {flag && (
                  <span className={vector.status === "unacknowledged" ? "muted" : "stale-value nowrap"}>{flag}</span>
                )}
              </span>{" "}
              <span className="nowrap">
                <span className="sr-only">similarity </span>
                <b className="bold">{formatSimilarity(vector.score)}</b>
                {rankText && `, ${rankText}`}
              </span>
            </p>
            <Bars bars={otherBars[index] ?? []} baseline={layout.baseline} queryBars={queryBars} />
          </li>
        ))}
      </ul>
      <p className="note">{isColour ? COLOUR_CAPTION : describeDrawnNumbers(query, dimensions.length)}</p>
    </>
  );
}
