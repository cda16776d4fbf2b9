/** Switches for whatever else can change the followed item: the other traffic and, without a leader, repairs and clocks. */

import { type ReactNode, useState } from "react";
import { ZERO } from "../../../../../base/units.ts";
import { hasLeader } from "../../../../../model/protocol/config/clusterTraits.ts";
import { leaderlessConfigOf } from "../../../../../model/protocol/config/effectiveConfig.ts";
import { DEFAULT_LEADERLESS, type LeaderlessConfig } from "../../../../../model/protocol/leaderless/leaderless.ts";
import { toggleTraffic } from "../../../../controllers/config/otherTraffic.ts";
import { dispatchCommand } from "../../../../controllers/dispatchCommand.ts";
import { intention } from "../../../../controllers/intentions/intention.ts";
import { changeLeaderlessSettings } from "../../../../controllers/leaderless/leaderlessSettings.ts";
import { setClockBack } from "../../../../controllers/leaderless/slowClock.ts";
import { displayName } from "../../../../names/shownNames.ts";
import { hasTraffic } from "../../../../store/traffic.ts";
import { SloppyQuorumSwitch } from "../../../shared/controls/SloppyQuorumSwitch.tsx";
import { SwitchField } from "../../../shared/controls/SwitchField.tsx";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import type { RequestProps } from "./RequestControls.tsx";

function RepairSwitches({ settings }: { readonly settings: LeaderlessConfig }): ReactNode {
  const services = useServices();
  const { readRepair, hintedHandoff, antiEntropy } = settings;
  const [lastRepair, setLastRepair] = useState(DEFAULT_LEADERLESS.readRepair);
  if (readRepair !== "off" && readRepair !== lastRepair) setLastRepair(readRepair);
  const update = (part: Partial<LeaderlessConfig>): void => changeLeaderlessSettings(services, part);
  return (
    <>
      <SwitchField
        label="Read repair"
        isOn={readRepair !== "off"}
        onChange={(isOn) => update({ readRepair: isOn ? lastRepair : "off" })}
      />
      <SwitchField label="Hinted handoff" isOn={hintedHandoff} onChange={(isOn) => update({ hintedHandoff: isOn })} />
      <SwitchField label="Anti-entropy" isOn={antiEntropy} onChange={(isOn) => update({ antiEntropy: isOn })} />
    </>
  );
}

/** Offered once `client` would write through another coordinator than an earlier writer, and while a clock is behind. */
function SlowClockSwitch({ item, client }: RequestProps): ReactNode {
  const services = useServices();
  const slowReplica = useViewState(
    ({ replicas }) => replicas.find(({ conditions }) => conditions.clockOffset < 0)?.replicaId,
  );
  const coordinator = useViewState(
    ({ clients }) => clients.find(({ clientId }) => clientId === client)?.believedLeader,
  );
  const writes = item?.operations.filter(({ kind, isBackground }) => kind === "write" && !isBackground) ?? [];
  const hasRival = writes.some(({ clientId, replicaId }) => clientId !== client && replicaId !== coordinator);
  const replicaId = slowReplica ?? (hasRival ? coordinator : undefined);
  if (replicaId === undefined) return null;
  const toggle = (isOn: boolean): void =>
    void (isOn
      ? setClockBack(services, client, replicaId)
      : dispatchCommand(services, { kind: "clock", replicaId, offset: ZERO, drift: 0 }));
  return (
    <SwitchField label={`Slow clock on ${displayName(replicaId)}`} isOn={slowReplica !== undefined} onChange={toggle} />
  );
}

const setTraffic = intention(async (turn, isOn: boolean) => {
  const { config } = turn.store.getState();
  if (config !== undefined && hasTraffic(config.workload) !== isOn) await toggleTraffic(turn);
});

/** The switches that decide a demonstration come first, because a presentation may have room for only one row. */
export function RunSwitches(props: RequestProps): ReactNode {
  const config = useViewState((state) => state.config);
  const services = useServices();
  if (config === undefined) return null;
  const settings = hasLeader(config.cluster) ? undefined : leaderlessConfigOf(config.cluster);
  return (
    <div className="write-switches stack two-columns border-above">
      <SloppyQuorumSwitch cluster={config.cluster} />
      {settings?.conflictRule === "lastWrite" ? <SlowClockSwitch {...props} /> : null}
      <SwitchField
        label="Other traffic"
        isOn={hasTraffic(config.workload)}
        onChange={(isOn) => void setTraffic(services, isOn)}
      />
      {settings && <RepairSwitches settings={settings} />}
    </div>
  );
}
