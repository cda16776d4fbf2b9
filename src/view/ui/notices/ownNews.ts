/** Sentences for screen readers about the results of a person's own writes and searches. */
import type { AskedSearch, Receipt } from "../../../model/protocol/receipt.ts";
import { askedOutcome, askedWorth } from "../../store/askedWords.ts";
import { receiptOutcome, requestWords } from "../../words/receiptWords.ts";

/** The requests of a person and their results so far. */
export interface OwnRequest {
  readonly receipts: readonly Receipt[];
  readonly searches: readonly AskedSearch[];
}

/** Sentences without a full stop about each request of the person whose result is new since `before`. */
export function requestNews(before: OwnRequest, now: OwnRequest): readonly string[] {
  const wrote = now.receipts.filter(({ requestId, outcome }) => {
    const known = before.receipts.find((receipt) => receipt.requestId === requestId);
    return outcome !== "pending" && known?.outcome !== outcome;
  });
  const searched = now.searches.filter(({ requestId, outcome }) => {
    const known = before.searches.find((search) => search.requestId === requestId);
    return outcome !== "pending" && known?.outcome !== outcome;
  });
  return [
    ...wrote.map((receipt) => `${requestWords(receipt)}: ${receiptOutcome(receipt)}`),
    ...searched.map((search) =>
      [askedOutcome(search), askedWorth(search)]
        .filter(Boolean)
        .map((sentence) => sentence.replace(/\.$/, ""))
        .join(": "),
    ),
  ];
}
