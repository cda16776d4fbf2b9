/** The controller's row in the shard grid: its state and menu, the running timeouts and whom it has declared down. */

import { isReplica } from "../../../../../base/ids.ts";
import type { ControllerGroupView } from "../../../../../model/protocol/controller/controller.ts";
import type { ShardedClusterFrame } from "../../../../../model/protocol/frame.ts";
import { machineName } from "../../../../../model/protocol/shards/shards.ts";
import { nameAsMachines } from "../../../../names/shownNames.ts";
import { labelMember, roleOfMember } from "../../../../store/controller/controllerStatusText.ts";
import { type ControllerSummary, listShardCountdowns } from "../../../../store/shards/shardedController.ts";
import { describeCountdown, describeVacancy } from "../../../drawing/figures/controllerText.ts";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { buildControllerMenu } from "../stage/controllerMenu.ts";
import { MemberMark } from "../stage/MemberMark.tsx";
import { HeaderMenuButton } from "./HeaderMenuButton.tsx";

/** The row has space for this many kinds of timeout. */
const MAX_COUNTDOWNS = 2;

/** Shows the soonest timeout of each kind, and counts the other machines that have one. */
function Countdowns({ sharded }: { readonly sharded: ShardedClusterFrame }) {
  const now = useViewState((state) => state.virtualNow);
  const countdowns = listShardCountdowns(sharded);
  const nextPerKind = countdowns.filter(
    (countdown) => countdowns.find(({ kind }) => kind === countdown.kind) === countdown,
  );
  return nextPerKind.slice(0, MAX_COUNTDOWNS).map((countdown) => {
    const machines = new Set(countdowns.filter(({ kind }) => kind === countdown.kind).map(({ machine }) => machine));
    const { subject, time, fraction } = nameAsMachines(() =>
      describeCountdown({ ...countdown, replicaId: countdown.machine }, now),
    );
    return (
      <span key={countdown.kind} className="shards-countdown warning strong nowrap relative">
        {subject} {time}
        {machines.size > 1 ? ` (and ${machines.size - 1} more)` : ""}
        <span style={{ width: `${100 * fraction}%` }} />
      </span>
    );
  });
}

interface ControllerRowProps {
  readonly sharded: ShardedClusterFrame;
  readonly controller: ControllerSummary;
}

/** The members on data machines have their marks in the column headers, so the row names only the leading one. */
function Members({ group }: { readonly group: ControllerGroupView }) {
  const listedMembers = group.members.filter(({ address }) => !isReplica(address) || address === group.leader);
  return listedMembers.map((member) => (
    <span key={member.address} className="nowrap">
      <MemberMark member={roleOfMember(group, member)} /> {labelMember(member.address, true)}{" "}
      {member.address === group.leader ? "leads it" : member.status === "up" ? "" : member.status}
    </span>
  ));
}

export function ControllerRow({ sharded, controller }: ControllerRowProps) {
  const { fault, declaredDown, group } = controller;
  const noLeaderText = useViewState(({ virtualNow }) => describeVacancy(controller, virtualNow));
  const { store } = useServices();
  return (
    <div className="shards-controller row">
      <HeaderMenuButton
        className="nowrap"
        data-fault={fault}
        name="the controller"
        listEntries={() => buildControllerMenu(controller, store.getState(), [])}
        onChoose={undefined}
      >
        <b>controller</b>{" "}
        <span className={fault === undefined ? "muted" : "stale-value"}>{noLeaderText ?? fault ?? "running"}</span>
      </HeaderMenuButton>
      <div className="row wrap">
        {group && <Members group={group} />}
        <Countdowns sharded={sharded} />
        {declaredDown.length === 0 ? null : <span>declared down: {declaredDown.map(machineName).join(", ")}</span>}
      </div>
    </div>
  );
}
