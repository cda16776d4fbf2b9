/** A write whose client has heard that it is acknowledged. */
import type { Micros } from "../../base/units.ts";
import type { Version, WriteOperation } from "../protocol/item.ts";
import type { RequestId } from "../protocol/log.ts";

export interface AcknowledgedWrite {
  readonly requestId: RequestId;
  readonly version: Version;
  readonly operation: WriteOperation;
  /** Instant at which the client heard of it. The write is judged by what was promised at that instant. */
  readonly acknowledgedAt: Micros;
  /** Number of copies that a write needed at that instant. */
  readonly needed: number;
  /** State of the write on each disk, by slot: values of `Copy` in `acknowledged.ts`. It grows with newcomers. */
  copies: Uint8Array;
  lost: boolean;
}
