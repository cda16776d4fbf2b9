/** The parts that previews and sent searches share: a product's row, and the line that names the results' source. */
import type { ReactNode } from "react";
import type { ItemPayload } from "../../../../../model/protocol/item.ts";
import { ProductImage } from "../../../drawing/productImages/ProductImage.tsx";
import { useItemHighlight } from "../../../shared/controls/useItemHighlight.ts";
import { FollowedTag } from "./FollowedResult.tsx";

interface ResultRowProps {
  readonly id: string;
  readonly name: string;
  /** The content for the picture; undefined if the page does not know it. */
  readonly payload: ItemPayload | undefined;
  /** True for a product that the answer should have had. */
  readonly isAbsent?: boolean;
  readonly isWrong?: boolean;
  /** The similarity to the query. */
  readonly score?: number | undefined;
  /** A price or a tag at the end of the row. */
  readonly value?: ReactNode;
  /** A line below the name that says what is wrong. */
  readonly note?: ReactNode;
  readonly onPress?: (() => void) | undefined;
}

export function ResultRow({ id, name, payload, isAbsent, isWrong, value, note, onPress }: ResultRowProps): ReactNode {
  const Row = onPress === undefined ? "div" : "button";
  return (
    <li className="line line-above" {...useItemHighlight(id)}>
      <Row
        type={onPress && "button"}
        className="result row wide ink"
        data-absent={isAbsent ? "" : undefined}
        onClick={onPress}
      >
        {payload === undefined ? null : <ProductImage payload={payload} />}
        <span className="grow narrow breaks">
          <span className={`result-name block ${isWrong ? "strong" : ""}`}>
            {name}
            <FollowedTag id={id} />
          </span>{" "}
          {note === undefined ? null : <span className="result-note block">{note}</span>}
        </span>{" "}
        {value === undefined ? null : <span className="quiet unbroken">{value}</span>}
      </Row>
    </li>
  );
}

export function SourceLine({ label, children }: { readonly label: string; readonly children: ReactNode }): ReactNode {
  return (
    <p className="search-source quiet">
      <b className="ink strong">{label}</b> {children}
    </p>
  );
}

/** A message in place of the results. */
export function NoResults({ children }: { readonly children: ReactNode }): ReactNode {
  return <p className="quiet line-above pad-y-3">{children}</p>;
}
