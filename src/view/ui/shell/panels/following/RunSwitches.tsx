/** Switches for whatever else can change the followed item: the other traffic and, without a leader, the repairs. */
import { type ReactNode, useState } from "react";
import { hasLeader } from "../../../../../model/protocol/config/clusterTraits.ts";
import { leaderlessConfigOf } from "../../../../../model/protocol/config/effectiveConfig.ts";
import { DEFAULT_LEADERLESS, type LeaderlessConfig } from "../../../../../model/protocol/leaderless/leaderless.ts";
import { changeConfig } from "../../../../controllers/dispatchCommand.ts";
import { hasTraffic } from "../../../../store/traffic.ts";
import { useAction } from "../../../shared/controls/ActionButton.tsx";
import { SwitchField } from "../../../shared/controls/SwitchField.tsx";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";

function RepairSwitches({ settings }: { readonly settings: LeaderlessConfig }): ReactNode {
  const services = useServices();
  const { readRepair, hintedHandoff, antiEntropy } = settings;
  const [lastRepair, setLastRepair] = useState(DEFAULT_LEADERLESS.readRepair);
  if (readRepair !== "off" && readRepair !== lastRepair) setLastRepair(readRepair);
  const update = (part: Partial<LeaderlessConfig>): void =>
    void changeConfig(services, ({ cluster }) => ({
      kind: "setLeaderless",
      settings: { ...leaderlessConfigOf(cluster), ...part },
    }));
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

export function RunSwitches(): ReactNode {
  const config = useViewState((state) => state.config);
  const { perform } = useAction("traffic");
  if (config === undefined) return null;
  return (
    <div className="write-switches stack two-columns border-above">
      <SwitchField label="Other traffic" isOn={hasTraffic(config.workload)} onChange={perform} />
      {hasLeader(config.cluster) ? null : <RepairSwitches settings={leaderlessConfigOf(config.cluster)} />}
    </div>
  );
}
