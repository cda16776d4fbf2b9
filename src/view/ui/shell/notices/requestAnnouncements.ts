/** Screen reader announcements for the results of the user's own writes and searches. */

import type { Receipt, UserSearch } from "../../../../model/protocol/requests/receipt.ts";
import { describeSearchOutcome, describeSearchQuality } from "../../../narration/search/clientSearchText.ts";
import { describeReceiptOutcome, describeReceiptRequest } from "../../../narration/writes/writeReceiptText.ts";

export interface UserRequests {
  readonly receipts: readonly Receipt[];
  readonly searches: readonly UserSearch[];
}

/** Returns one sentence, without a full stop, for each request whose outcome has changed since `previous`. */
export function describeFinishedRequests(previous: UserRequests, current: UserRequests): readonly string[] {
  const finishedWrites = current.receipts.filter(({ requestId, outcome }) => {
    const oldReceipt = previous.receipts.find((receipt) => receipt.requestId === requestId);
    return outcome !== "pending" && oldReceipt?.outcome !== outcome;
  });
  const finishedSearches = current.searches.filter(({ requestId, outcome }) => {
    const oldSearch = previous.searches.find((search) => search.requestId === requestId);
    return outcome !== "pending" && oldSearch?.outcome !== outcome;
  });
  return [
    ...finishedWrites.map((receipt) => `${describeReceiptRequest(receipt)}: ${describeReceiptOutcome(receipt)}`),
    ...finishedSearches.map((search) =>
      [describeSearchOutcome(search), describeSearchQuality(search)]
        .filter(Boolean)
        .map((sentence) => sentence.replace(/\.$/, ""))
        .join(": "),
    ),
  ];
}
