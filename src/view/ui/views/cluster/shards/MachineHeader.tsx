/** A column header in the shard grid: a machine's name, state and action menu. */

import { Hourglass, Pause, Snail, TriangleAlert, Unplug, X } from "lucide-react";
import { machineName, shardName } from "../../../../../model/protocol/shards/shards.ts";
import { canRemoveMachine } from "../../../../narration/shards/rebalancePlan.ts";
import { secondsUntilRepair } from "../../../../narration/shards/shardRepairText.ts";
import { findGroup, findMemberRole, getRoleLabels } from "../../../../store/controller/controllerStatusText.ts";
import type { HypotheticalChange } from "../../../../store/selection/selectionState.ts";
import type { MachineSummary } from "../../../../store/shards/shardedSelectors.ts";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { MemberMark } from "../stage/MemberMark.tsx";
import { HeaderMenuButton } from "./HeaderMenuButton.tsx";
import { MachineQueue } from "./LoadIndicators.tsx";
import { buildMachineMenu, rollingRestartWarning } from "./machineMenus.ts";

/** The icons that replace fault labels in narrow columns. */
const FAULT_ICONS = {
  down: X,
  dies: TriangleAlert,
  paused: Pause,
  isolated: Unplug,
  slow: Snail,
  silent: Hourglass,
} as const;

type MachineFault = keyof typeof FAULT_ICONS;

function findFault({ isUp, isPaused, slowFactor }: MachineSummary, isIsolated: boolean): MachineFault | undefined {
  if (!isUp) return "down";
  if (isPaused) return "paused";
  if (isIsolated) return "isolated";
  return slowFactor > 1 ? "slow" : undefined;
}

function describeState({ isLeaving, ledShards, shards }: MachineSummary): string {
  if (isLeaving) return "leaving";
  if (shards.length === 0) return "empty";
  if (ledShards.length === 0) return "";
  return `leads ${ledShards.length > 1 ? `×${ledShards.length}` : ledShards.map(shardName).join()}`;
}

/**
 * Shows the fault, or the seconds `secondsLeft` until the machine's replicas are replaced. Narrow columns show only the
 * icon or number.
 */
function FaultTag({ fault, secondsLeft }: { readonly fault: MachineFault; readonly secondsLeft: number | undefined }) {
  const Sign = FAULT_ICONS[fault];
  return (
    <span className="shards-line shards-trouble show-if-fits" title={fault}>
      <span className="shards-sign strong" aria-hidden="true" data-left={secondsLeft}>
        {secondsLeft === undefined ? <Sign /> : null}
      </span>
      {secondsLeft === undefined ? (
        <span className="stale-value">{fault}</span>
      ) : (
        <span className="stale-value">
          <span className="sr-only">{fault}, declared dead in </span>
          {secondsLeft} s
        </span>
      )}
    </span>
  );
}

interface MachineHeaderProps {
  readonly machine: MachineSummary;
  readonly isIsolated: boolean;
  /** True if the lesson's question is about this machine's imminent crash. */
  readonly isDying: boolean;
  /** True while an open lesson question hides the shards' state. */
  readonly isHidden: boolean;
  /** Queued messages per square, or undefined to hide the queue. */
  readonly messagesPerSquare: number | undefined;
  readonly previewedChange: HypotheticalChange | undefined;
}

/**
 * A click opens the machine's menu. During a what-if preview for another machine, it moves the preview to this one
 * instead.
 */
export function MachineHeader({
  machine,
  isIsolated,
  isDying,
  isHidden,
  messagesPerSquare,
  previewedChange,
}: MachineHeaderProps) {
  const { store } = useServices();
  const isHealable = useViewState(({ disconnectedLinks }) => disconnectedLinks.length > 0);
  const isSpare = useViewState(({ sharded, config }) => canRemoveMachine(sharded, config?.cluster, machine.id));
  const secondsLeft = useViewState(({ sharded, virtualNow }) =>
    secondsUntilRepair(sharded?.missing.filter((replica) => replica.machine === machine.id) ?? [], virtualNow),
  );
  // Beside the controller's countdown, a bare number would be mistaken for the time until failover.
  const showsLeft = useViewState(({ sharded }) => !isHidden && sharded?.shards[0]?.controller === undefined);
  const member = useViewState(({ sharded }) => findMemberRole(findGroup(sharded?.shards[0]), machine.id));
  const roleLabels = useViewState(({ sharded }) => getRoleLabels(sharded?.shards[0]));
  const name = machineName(machine.id);
  const change = previewedChange !== undefined && "machine" in previewedChange ? previewedChange : undefined;
  const isChoice = change !== undefined && change.machine !== machine.id && machine.isUp && machine.shards.length > 0;
  const isPreviewed = change?.machine === machine.id;
  const trouble = isDying
    ? "dies"
    : (findFault(machine, isIsolated) ?? (secondsLeft === undefined ? undefined : "silent"));
  const state = isPreviewed ? `if it ${change.kind}` : describeState(machine);
  // Narrow tables may drop this label, since the column outline or the leader's ring shows the same thing.
  const isSeen = isPreviewed || state.startsWith("leads");
  return (
    <HeaderMenuButton
      className="shards-machine full-width text-centre nowrap"
      data-machine={machine.id}
      name={name}
      listEntries={(frame) =>
        buildMachineMenu(machine, { isHealable, canLeave: isSpare, warning: rollingRestartWarning(frame) })
      }
      onChoose={isChoice ? () => store.getState().previewChange({ ...change, machine: machine.id }) : undefined}
    >
      <strong className={machine.isUp ? "large bold block" : "large bold block faint"}>
        {name}
        {member && <MemberMark member={member} />}
      </strong>{" "}
      {trouble === undefined || isPreviewed ? (
        <span className={`shards-line ${isPreviewed ? "strong" : "muted"} ${isSeen ? "show-if-fits" : "block"}`}>
          {state}
        </span>
      ) : (
        <FaultTag fault={trouble} secondsLeft={showsLeft ? secondsLeft : undefined} />
      )}
      {member && <span className="sr-only">, {roleLabels[member]}</span>}
      {messagesPerSquare === undefined ? null : <MachineQueue machine={machine} size={messagesPerSquare} />}
    </HeaderMenuButton>
  );
}
