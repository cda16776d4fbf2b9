/** Short notes under products that a customer sees in a wrong state. Each note says what is true. */
import type { ItemPayload } from "../../model/protocol/item.ts";
import type { SeenProduct } from "../store/customerAnswer.ts";
import { price } from "../store/format.ts";

/** A note under a product. `value` is a price or name that follows the words in bold type. */
interface Note {
  readonly words: string;
  readonly value?: string;
}

/** The line under a product's name: its price, or the hex value of a colour; empty for a row of loaded vectors. */
export function valueShown(payload: ItemPayload): string {
  switch (payload.kind) {
    case "product":
      return payload.priceCents > 0 ? price(payload.priceCents) : "";
    case "colour":
      return payload.hex;
    case "row":
      return "";
  }
}

function changed({ item, now }: SeenProduct): Note {
  if (now === undefined) return { words: "changed since" };
  const [before, after] = [valueShown(item.payload), valueShown(now)];
  if (after !== before && after !== "") return { words: now.kind === "product" ? "it costs" : "it is", value: after };
  return now.name === item.payload.name
    ? { words: "its description has changed since" }
    : { words: "it is called", value: now.name };
}

function lostChange({ item, now }: SeenProduct): Note {
  if (now === undefined) return { words: "its delete is lost" };
  const worth = valueShown(now);
  return worth !== "" && worth !== valueShown(item.payload)
    ? { words: "lost:", value: worth }
    : { words: "its newest change is lost" };
}

/** The note for a product; undefined when the customer sees its true state. */
export function noteOf(product: SeenProduct): Note | undefined {
  const { mark, isShown, insteadOf, hasOlder } = product;
  switch (mark) {
    case undefined:
      return insteadOf === undefined ? undefined : { words: `instead of the ${insteadOf.payload.name}` };
    case "missing":
      return { words: hasOlder ? "only an old one here" : "not here yet" };
    case "displaced":
      return { words: "pushed out" };
    case "skipped":
      return { words: "here, but the search missed it" };
    case "unconfirmed":
      return { words: "not sure yet" };
    case "outdated":
      return changed(product);
    case "ghost":
      return { words: "was deleted" };
    case "lost":
      return isShown ? lostChange(product) : { words: "lost" };
  }
}
