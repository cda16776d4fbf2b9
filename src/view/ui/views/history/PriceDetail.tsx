/** One replica's price for the product, in the compact cluster. */
import type { ReactNode } from "react";
import type { ItemCopy, ItemHistory } from "../../../../model/protocol/guarantees/itemHistory.ts";
import { formatCopy } from "./historyText.ts";

interface PriceDetailProps {
  /** Undefined while the replica is down. */
  readonly copy: ItemCopy | undefined;
  readonly history: ItemHistory | undefined;
}

export function PriceDetail({ copy, history }: PriceDetailProps): ReactNode {
  return copy === undefined ? null : <b className="history-price bold">{formatCopy(history, copy)}</b>;
}
