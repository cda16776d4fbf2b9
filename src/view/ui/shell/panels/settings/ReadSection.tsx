/** Settings for the read policy, which decides which replicas may answer a read or search. */

import { hasController } from "../../../../../model/protocol/config/clusterTraits.ts";
import type { ClusterConfig, ReadPolicy, RunConfig } from "../../../../../model/protocol/config/config.ts";
import { dispatchCommand } from "../../../../controllers/dispatchCommand.ts";
import { READ_POLICY_LABELS } from "../../../../narration/events/commandText.ts";
import { FeatureFields } from "../../../shared/controls/FeatureFields.tsx";
import { ReadPolicyField } from "../../../shared/controls/ReadPolicyField.tsx";
import { SwitchField } from "../../../shared/controls/SwitchField.tsx";
import { useServices } from "../../../shared/hooks/appContext.ts";
import { DatabasesButton } from "./DatabasesButton.tsx";
import { NumberSettingField } from "./NumberSettingField.tsx";
import { STALENESS_SETTING } from "./numberSettings.ts";
import { RefreshField } from "./RefreshField.tsx";
import { SettingsSection } from "./SettingsSection.tsx";

const costs: Record<ReadPolicy, string> = {
  any: "Any replica answers immediately, but its data may be stale.",
  session: "You always see your own writes. If the replica does not have them yet, the read waits.",
  monotonic:
    "A replica that is behind what you have already read makes the read wait. Data may be stale, but goes back only if the cluster loses writes.",
  bounded: "Data is never older than the staleness bound. If the replica is further behind, the read waits.",
  leader: "The leader handles every read. Its data is usually fresh, but a deposed leader can serve stale data.",
  linearizable: "Never stale: before each read, the leader confirms with a majority that it is still the leader.",
  quorum: "The read goes to all replicas and waits for the first R. The most up-to-date of those supplies the result.",
};

function describeCost(cluster: ClusterConfig): string {
  if (cluster.readPolicy !== "linearizable" || !hasController(cluster)) return costs[cluster.readPolicy];
  return "Before each read, the leader confirms with the in-sync set that it is still the leader. Only an unclean election can make a read stale.";
}

export function ReadSection({ config, startsOpen }: { readonly config: RunConfig; readonly startsOpen: boolean }) {
  const services = useServices();
  const { readPolicy, rules, synchronousDegrades } = config.cluster;
  return (
    <SettingsSection title="Reads and searches" summary={READ_POLICY_LABELS[readPolicy]} startsOpen={startsOpen}>
      <ReadPolicyField label="Read policy" value={readPolicy} />
      <p className="note">{describeCost(config.cluster)}</p>
      {readPolicy === "bounded" ? <NumberSettingField setting={STALENESS_SETTING} config={config} /> : null}
      <RefreshField config={config} />
      <SwitchField
        label="Quorum reads wait"
        note="Waits until one of the R replicas has applied the newest entry among them. When off, even W + R > N may miss a write."
        isOn={rules.quorumReadWaits}
        onChange={(on) => void dispatchCommand(services, { kind: "setRule", rule: "quorumReadWaits", on })}
      />
      <FeatureFields feature="degradedMode">
        <SwitchField
          label="Allow degraded mode"
          note="Stops waiting for an unresponsive replica. Writes continue, but with a weaker durability guarantee."
          isOn={synchronousDegrades}
          onChange={(on) => void dispatchCommand(services, { kind: "setDegrade", synchronousDegrades: on })}
        />
      </FeatureFields>
      <DatabasesButton />
    </SettingsSection>
  );
}
