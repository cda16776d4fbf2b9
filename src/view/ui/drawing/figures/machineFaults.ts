/** Labels and icons for the faults of a replica's machine, used by the stage, menus and screen readers. */

import { formatDuration } from "../../../../base/formatTime.ts";
import { type Micros, micros, ZERO } from "../../../../base/units.ts";
import type { ReplicaFrame } from "../../../../model/protocol/replication/replicaFrame.ts";
import type { FaultConditions } from "../../../../model/protocol/replication/step.ts";
import { findApplyDelay } from "../../../store/clusterSelectors.ts";
import { formatPercent } from "../../../store/format.ts";

export interface MachineFault {
  readonly kind: "paused" | "quarantined" | "slow" | "lag" | "refuses" | "lying" | "slowDisk" | "damaged" | "clock";
  /** A text of two or three words for the stage. */
  readonly label: string;
  /** The text for screen readers. */
  readonly spokenText: string;
}

function fault(
  isActive: boolean,
  kind: MachineFault["kind"],
  label: string,
  spokenText = label,
): readonly MachineFault[] {
  return isActive ? [{ kind, label, spokenText }] : [];
}

type ViewOfPeers = "lacksMetadata" | "isStarting" | "excluded" | "silentPeers";
type WithoutBadge = "clockDrift" | "clockSince" | "extraLatency" | ViewOfPeers;
type DiskBadge = "quarantined" | "lies" | "damaged";

/** All faults of a replica, the most important first. */
export function listMachineFaults({
  alive,
  status: { conditions, isQuarantined, role },
  disk,
}: Pick<ReplicaFrame, "alive" | "status" | "disk">): readonly MachineFault[] {
  const { paused, slowFactor, refusesWrites, clockOffset, clockDrift, extraDiskSync } = conditions;
  const applyDelay = findApplyDelay({ role, conditions }) ?? ZERO;
  const lagText = formatDuration(applyDelay);
  const clock = describeClockFault(clockOffset, clockDrift);
  const badges: Record<Exclude<keyof FaultConditions, WithoutBadge> | DiskBadge, readonly MachineFault[]> = {
    paused: fault(paused && alive, "paused", "paused"),
    quarantined: fault(isQuarantined && alive, "quarantined", "quarantined", "quarantined: its log is corrupt"),
    // Clock skew ranks above the remaining faults because elections and timestamps depend on the clock.
    clockOffset: fault(clock !== "", "clock", clock),
    // A leader gets its writes from clients, so the fault has no effect until it steps down.
    refusesWrites:
      role === "leader"
        ? fault(refusesWrites, "refuses", "rejects if follower", "would reject replicated writes as a follower")
        : fault(refusesWrites, "refuses", "rejects writes", "rejects replicated writes"),
    applyDelay: fault(applyDelay > 0, "lag", `lags ${lagText}`, `applies writes ${lagText} late`),
    slowFactor: fault(slowFactor !== 1, "slow", `slow ×${slowFactor}`, `${slowFactor} times slower`),
    lies: fault(disk.isLying, "lying", "unsafe sync", "its disk reports syncs too early"),
    extraDiskSync: fault(
      extraDiskSync > 0,
      "slowDisk",
      "slow disk",
      `its disk takes ${formatDuration(extraDiskSync)} longer to sync`,
    ),
    damaged: fault(disk.isDamaged, "damaged", "corrupt record", "a record on its disk is corrupt"),
  };
  return Object.values(badges).flat();
}

/** The fault of a clock in words: "clock 1 s ahead", "clock 20% fast", "clock twice as fast". */
function describeClockFault(offset: Micros, drift: number): string {
  const parts: string[] = [];
  if (offset !== ZERO) parts.push(`${formatDuration(micros(Math.abs(offset)))} ${offset > 0 ? "ahead" : "behind"}`);
  if (drift === 1) parts.push("twice as fast");
  else if (drift !== 0) parts.push(`${formatPercent(Math.abs(drift))} ${drift > 0 ? "fast" : "slow"}`);
  return parts.length === 0 ? "" : `clock ${parts.join(", ")}`;
}

/** The sign of each fault as SVG path data, centred in a square of 16 pixels, for lines of 2 pixels. */
export const FAULT_ICONS: Readonly<Record<MachineFault["kind"], string>> = {
  paused: "M-3-6V6M3-6V6",
  quarantined: "M0-7V2M0 5.5V6.5",
  refuses: "M-6 0a6 6 0 1 0 12 0a6 6 0 1 0-12 0M-3 0H3",
  slow: "M-5-6H5L-5 6H5Z",
  lag: "M-1-5L-6 0L-1 5M6-5L1 0L6 5",
  lying: "M-6-4a6 2.5 0 1 0 12 0a6 2.5 0 1 0-12 0V4a6 2.5 0 0 0 12 0V-4M-7 7L7-7",
  slowDisk: "M-6-4a6 2.5 0 1 0 12 0a6 2.5 0 1 0-12 0V4a6 2.5 0 0 0 12 0V-4",
  damaged: "M1-7L-3-1L3 1L-1 7",
  clock: "M-7 0a7 7 0 1 0 14 0a7 7 0 1 0-14 0M0-4V0L3 2",
};
