/** An item's picture, name, price and text. */

import type { ReactNode } from "react";
import type { Item } from "../../../../../../model/protocol/item.ts";
import type { ProductStatus } from "../../../../../store/search/recommendations.ts";
import { formatProductCategory, formatProductSubtitle, ProductTile } from "./ProductTile.tsx";

const STATUS_TEXT: Readonly<Record<ProductStatus, string>> = {
  known: "",
  deleted: "This item was deleted.",
  unconfirmed: "No write of this item has been acknowledged yet.",
  atRisk: "The latest write of this item was acknowledged, but is at risk.",
  lost: "The latest write of this item was acknowledged, then permanently lost.",
  deleteLost: "This item’s deletion was acknowledged, then permanently lost.",
  nowhere: "No replica finds this item any more. It was deleted or changed.",
};

interface ProductSummaryProps {
  readonly item: Item;
  /** The text instead of a price when the asked replica did not return the product; undefined otherwise. */
  readonly noPriceText?: string | undefined;
  readonly status?: ProductStatus;
}

export function ProductSummary({ item, noPriceText, status = "known" }: ProductSummaryProps): ReactNode {
  const { payload } = item;
  return (
    <article className="product-summary stack gap-3 frame raised pad-y-3 pad-x-3" aria-label={payload.name}>
      <ProductTile payload={payload} />
      <div>
        <p className="small muted wrap-anywhere">{formatProductCategory(payload)}</p>
        <h3 className="large">{payload.name}</h3>
        <p className="strong">{noPriceText ?? (payload.kind === "row" ? "" : formatProductSubtitle(payload))}</p>
      </div>
      {status === "known" ? null : <p className="small warning whole-row">{STATUS_TEXT[status]}</p>}
      {payload.kind === "product" ? <p className="small muted whole-row">{payload.description}</p> : null}
      {payload.kind === "row" ? (
        <p className="whole-row wrap-anywhere">
          {payload.text.slice(payload.text.startsWith(payload.name) ? payload.name.length : 0)}
        </p>
      ) : null}
    </article>
  );
}
