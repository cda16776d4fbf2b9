/** The parts that previews and sent searches share: a product's row, and the line that names the results' source. */

import type { ReactNode } from "react";
import { initialItemPayload } from "../../../../../data/datasets/itemNames.ts";
import type { ItemPayload } from "../../../../../model/protocol/item.ts";
import { selectDataset } from "../../../../controllers/search/searchQueries.ts";
import { formatTextBody } from "../../../../narration/search/importedText.ts";
import { formatSimilarity } from "../../../../narration/search/similarityText.ts";
import { ProductImage } from "../../../drawing/productImages/ProductImage.tsx";
import { useItemHighlight } from "../../../shared/controls/useItemHighlight.ts";
import { useViewState } from "../../../shared/hooks/appContext.ts";
import { FollowedTag } from "./FollowedResult.tsx";

interface ResultRowProps {
  readonly id: string;
  readonly name: string;
  /** The content for the picture; undefined if the page does not know it. */
  readonly payload: ItemPayload | undefined;
  /** The content that a stale result should have. */
  readonly current?: ItemPayload | undefined;
  /** True for a product that the answer should have had. */
  readonly isAbsent?: boolean;
  readonly isWrong?: boolean;
  /** The similarity to the query. */
  readonly score?: number | undefined;
  /** A price or a tag at the end of the row. */
  readonly value?: ReactNode;
  /** What is wrong, beside the similarity. */
  readonly note?: ReactNode;
  readonly onPress?: (() => void) | undefined;
}

/** The bar runs from 0 to 1. A missing result has no bar, because its number is not the replica's. */
function Similarity({ score, isAbsent }: { readonly score: number; readonly isAbsent: boolean }): ReactNode {
  return (
    <span className="result-similarity muted nowrap">
      {isAbsent ? null : (
        <span className="result-bar" aria-hidden="true">
          <span style={{ width: `${100 * Math.max(0, score)}%` }} />
        </span>
      )}
      <span className="result-measure sr-only">similarity </span>
      {isAbsent ? "would be " : ""}
      {formatSimilarity(score)}
    </span>
  );
}

export function ResultRow({
  id,
  name,
  payload,
  current,
  isAbsent,
  isWrong,
  score,
  value,
  note,
  onPress,
}: ResultRowProps): ReactNode {
  const Row = onPress === undefined ? "div" : "button";
  const dataset = useViewState(selectDataset);
  const body = payload?.kind === "row" && formatTextBody(payload, current ?? initialItemPayload(dataset, id));
  return (
    <li className="flex border-above" data-wrong={isWrong || isAbsent ? "" : undefined} {...useItemHighlight(id)}>
      <Row
        type={onPress && "button"}
        className="result full-width text-main"
        data-absent={isAbsent ? "" : undefined}
        onClick={onPress}
      >
        {payload === undefined ? null : <ProductImage payload={payload} />}
        <span className={`result-name wrap-anywhere ${isWrong ? "strong" : ""}`}>
          {name}
          <FollowedTag id={id} />
          {body ? <span className="result-body two-lines regular muted"> {body}</span> : null}
        </span>{" "}
        {value ? <span className="result-value muted nowrap">{value}</span> : null}{" "}
        <span className="result-details">
          {score === undefined ? null : <Similarity score={score} isAbsent={isAbsent === true} />}{" "}
          {note === undefined ? null : <span className="result-note wrap-anywhere">{note}</span>}
        </span>
      </Row>
    </li>
  );
}

export function ResultSourceCaption({
  label,
  children,
}: {
  readonly label: string;
  readonly children: ReactNode;
}): ReactNode {
  return (
    <p className="search-source muted">
      <b className="text-main strong">{label}</b> {children}
    </p>
  );
}

export function NoResults({ children }: { readonly children: ReactNode }): ReactNode {
  return <p className="muted border-above pad-y-3">{children}</p>;
}
