/** The short corrections shown under stale or missing products in search results. */

import type { ItemPayload } from "../../../model/protocol/item.ts";
import { OUTCOME_WORDS } from "../../../model/protocol/requests/outcomes.ts";
import type { UserSearchHit } from "../../../model/protocol/requests/receipt.ts";
import { formatPrice } from "../../store/format.ts";
import type { MarkedResult } from "../../store/search/markedResults.ts";

/** A note under a product. `value` is a price or name that follows the words in bold type. */
interface ProductNote {
  readonly label: string;
  readonly value?: string;
}

/** The line under a product's name: its price, or the hex value of a colour; empty for a row of loaded vectors. */
export function formatProductValue(payload: ItemPayload): string {
  switch (payload.kind) {
    case "product":
      return payload.priceCents > 0 ? formatPrice(payload.priceCents) : "";
    case "colour":
      return payload.hex;
    case "row":
      return "";
  }
}

function describeStaleProduct({ item, current }: MarkedResult): ProductNote {
  if (current === undefined) return { label: "stale" };
  if (current.kind === "row" && item.payload.kind === "row")
    return { label: current.text === item.payload.text ? "stale version" : "stale text" };
  const [shownValue, currentValue] = [formatProductValue(item.payload), formatProductValue(current)];
  if (currentValue !== shownValue && currentValue !== "")
    return { label: current.kind === "product" ? "now costs" : "is now", value: currentValue };
  return current.name === item.payload.name
    ? { label: "stale description" }
    : { label: "renamed to", value: current.name };
}

function describeLostUpdate({ item, current }: MarkedResult): ProductNote {
  if (current === undefined) return { label: "its deletion was lost" };
  const currentValue = formatProductValue(current);
  return currentValue !== "" && currentValue !== formatProductValue(item.payload)
    ? { label: "lost:", value: currentValue }
    : { label: "its latest update was lost" };
}

/** The note for a product; undefined when the client sees its true state. */
export function getProductNote(product: MarkedResult): ProductNote | undefined {
  const { mark, isInAnswer, isSubstitute, hasOlder } = product;
  switch (mark) {
    case undefined:
      return isSubstitute ? { label: "shown instead" } : undefined;
    case "missing":
      return { label: hasOlder ? "missing: stale version here" : "missing here" };
    case "unsearchable":
      if (!isInAnswer) return { label: "here, but not yet searchable" };
      return { label: product.current === undefined ? "deleted, but still searchable" : "update not yet searchable" };
    case "displaced":
      return { label: "displaced" };
    case "skipped":
      return { label: "here, but the search missed it" };
    case "unconfirmed":
      return { label: isInAnswer ? "not acknowledged yet" : "hidden by a newer write" };
    case "outdated":
      return describeStaleProduct(product);
    case "ghost":
      return { label: "was deleted" };
    case "atRisk":
      return { label: "its latest write is at risk" };
    case "lost":
      return isInAnswer ? describeLostUpdate(product) : { label: "lost" };
  }
}

const HIT_FAULT_NOTES: Readonly<Record<NonNullable<UserSearchHit["fault"]>, string>> = {
  missing: "missing",
  skipped: "missed by the index",
  outdated: "stale",
  ghost: "was deleted",
  unconfirmed: "not acknowledged yet",
};

/** The note for a product in the answer to a search that was sent; empty if the product is correct. */
export function describeHitFault({ fault, loss, isUnsearchable }: UserSearchHit): string {
  if (loss !== undefined) return OUTCOME_WORDS[loss];
  if (isUnsearchable) return "not yet searchable";
  return fault === undefined ? "" : HIT_FAULT_NOTES[fault];
}
