/** A write whose client has heard that it is acknowledged. */

import type { Micros } from "../../../base/units.ts";
import type { ReplicationMode } from "../../protocol/config/config.ts";
import type { Version, WriteOperation } from "../../protocol/item.ts";
import type { RequestId } from "../../protocol/replication/log.ts";

export interface AcknowledgedWrite {
  readonly requestId: RequestId;
  readonly version: Version;
  readonly operation: WriteOperation;
  /** When the client received the acknowledgement. The guarantees at that time apply to this write. */
  readonly acknowledgedAt: Micros;
  /** True if the client had already given up when the acknowledgement arrived. */
  readonly isLate: boolean;
  /** The replication mode in which the acknowledgement was sent. */
  readonly mode: ReplicationMode;
  /** How many replicas had to store a write at that time. */
  readonly requiredAcks: number;
  /** The write's `WriteState` (see `writeDurability.ts`) on each disk, by slot. Grows when replicas are added. */
  stateByDisk: Uint8Array;
  isLost: boolean;
}
