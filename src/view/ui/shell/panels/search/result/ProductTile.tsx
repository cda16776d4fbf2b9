/** A tile with a product's picture, colour or initials, and helpers for its captions. */

import type { ItemPayload } from "../../../../../../model/protocol/item.ts";
import { formatTextBody } from "../../../../../narration/search/importedText.ts";
import { formatPrice } from "../../../../../store/format.ts";
import { findProductImage } from "../../../../drawing/productImages/findProductImage.ts";
import { ProductImage } from "../../../../drawing/productImages/ProductImage.tsx";

const DIGITS = 3;

function initials(name: string): string {
  const words = name.split(/\s+/u).filter((word) => /^[\p{L}\p{N}]/u.test(word));
  return words
    .slice(0, 2)
    .map((word) => [...word][0]?.toUpperCase() ?? "")
    .join("");
}

/** The letters for a tile. For names that are only numbers ("17", "row-31"), the last digits. */
export function tileText({ kind, name }: ItemPayload): string {
  const singleWord = kind === "row" && !/\s/.test(name.trim()) ? name.trim() : "";
  const number = /(?<!\d)\d+$/.exec(singleWord)?.[0];
  return number === undefined ? initials(name) : number.slice(-DIGITS);
}

export function ProductTile({ payload }: { readonly payload: ItemPayload }) {
  if (findProductImage(payload) !== undefined)
    return (
      <span className="product-tile muted">
        <ProductImage payload={payload} />
      </span>
    );
  const background = payload.kind === "colour" ? payload.hex : undefined;
  return (
    <span
      className="product-tile place-centre frame strong muted stack gap-0"
      style={{ background }}
      aria-hidden="true"
    >
      {background === undefined ? tileText(payload) : null}
    </span>
  );
}

/** The text below a product's name: a price, a hex value, or the first words of its text. */
export function formatProductSubtitle(payload: ItemPayload): string {
  switch (payload.kind) {
    case "product":
      return formatPrice(payload.priceCents);
    case "colour":
      return payload.hex;
    case "row":
      // A short text is the same as the name.
      if (payload.text === payload.name) return "";
      return (formatTextBody(payload) || payload.text).replace(/^(.{59}).{2,}/su, "$1…");
  }
}

/** The text above a product's name, such as its category. */
export function formatProductCategory(payload: ItemPayload): string {
  return payload.kind === "product" ? payload.category : payload.kind === "colour" ? "Colour" : "Row";
}
