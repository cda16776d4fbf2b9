/** A write whose client has heard that it is acknowledged. */
import type { Micros } from "../../base/units.ts";
import type { Version, WriteOperation } from "../protocol/item.ts";
import type { RequestId } from "../protocol/log.ts";

export interface AcknowledgedWrite {
  readonly requestId: RequestId;
  readonly version: Version;
  readonly operation: WriteOperation;
  /** When the client received the acknowledgement. The guarantees at that time apply to this write. */
  readonly acknowledgedAt: Micros;
  /** True if the client had already given up when the acknowledgement arrived. */
  readonly isLate: boolean;
  /** How many replicas had to store a write at that time. */
  readonly needed: number;
  /** The write's `WriteState` (see `writeDurability.ts`) on each disk, by slot. Grows when replicas are added. */
  copies: Uint8Array;
  lost: boolean;
}

/** A number of acknowledged writes, and how many of them were acknowledged only after their timeout. */
export interface WriteTally {
  readonly count: number;
  readonly late: number;
}

export const NO_WRITES: WriteTally = { count: 0, late: 0 };

export function tallyWrites(
  writes: readonly { readonly isLate: boolean }[],
  before: WriteTally = NO_WRITES,
): WriteTally {
  return { count: before.count + writes.length, late: before.late + writes.filter(({ isLate }) => isLate).length };
}
