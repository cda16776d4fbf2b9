/** A dropdown for how clients pick the replica to query in each shard. */
import { effectiveReadPolicy, onlyLeaderAnswers } from "../../../../../model/protocol/config/effectiveConfig.ts";
import type { Routing } from "../../../../../model/protocol/shards/shards.ts";
import { dispatchCommand } from "../../../../controllers/dispatchCommand.ts";
import { ROUTING_LABELS } from "../../../../narration/events/commandText.ts";
import { SelectField } from "../../../shared/controls/SelectField.tsx";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";

const ROUTINGS: readonly Routing[] = ["nearest", "random", "leastBusy", "next"];

export function RoutingField() {
  const services = useServices();
  const routing = useViewState(({ sharded }) => sharded?.config.routing);
  const policy = useViewState(({ config }) => config && effectiveReadPolicy(config.cluster));
  if (routing === undefined) return null;
  if (policy !== undefined && onlyLeaderAnswers(policy))
    return <p className="note">The leader of each shard answers.</p>;
  return (
    <SelectField
      label="Route searches to"
      value={routing}
      choices={ROUTINGS.map((value) => ({ value, label: ROUTING_LABELS[value] }))}
      onChoose={(choice) => void dispatchCommand(services, { kind: "setRouting", routing: choice })}
    />
  );
}
