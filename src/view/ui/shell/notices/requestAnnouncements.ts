/** Screen reader announcements for the results of the user's own writes and searches. */
import type { Receipt, UserSearch } from "../../../../model/protocol/receipt.ts";
import { describeSearchOutcome, describeSearchQuality } from "../../../narration/clientSearchText.ts";
import { describeReceiptOutcome, describeReceiptRequest } from "../../../narration/writeReceiptText.ts";

export interface UserRequests {
  readonly receipts: readonly Receipt[];
  readonly searches: readonly UserSearch[];
}

/** Returns one sentence, without a full stop, for each request whose outcome has changed since `before`. */
export function describeFinishedRequests(before: UserRequests, now: UserRequests): readonly string[] {
  const wrote = now.receipts.filter(({ requestId, outcome }) => {
    const known = before.receipts.find((receipt) => receipt.requestId === requestId);
    return outcome !== "pending" && known?.outcome !== outcome;
  });
  const searched = now.searches.filter(({ requestId, outcome }) => {
    const known = before.searches.find((search) => search.requestId === requestId);
    return outcome !== "pending" && known?.outcome !== outcome;
  });
  return [
    ...wrote.map((receipt) => `${describeReceiptRequest(receipt)}: ${describeReceiptOutcome(receipt)}`),
    ...searched.map((search) =>
      [describeSearchOutcome(search), describeSearchQuality(search)]
        .filter(Boolean)
        .map((sentence) => sentence.replace(/\.$/, ""))
        .join(": "),
    ),
  ];
}
