/**
 * The "What if one dies?" preview: how a machine failure would affect each shard, and what a second failure would stop.
 */
import type { MachineId } from "../../../../../model/protocol/shards/shards.ts";
import type { OutageForecast, ShardImpact } from "../../../../narration/shards/shardAvailability.ts";
import { shardNames } from "../../../../store/shards/shardedSelectors.ts";

const IMPACT_LABELS: Readonly<Record<ShardImpact, string>> = {
  same: "unaffected",
  elects: "elects a leader",
  appoints: "fails over",
  adapts: "drops a follower",
  pauses: "writes pause",
  stuck: "writes stop",
  silent: "no replica left",
};

interface ShardImpactProps {
  readonly impact: ShardImpact | undefined;
  /** Describes the shard's replacement replicas, if the cluster rebuilds them. */
  readonly repairLabel: string | undefined;
}

export function ShardImpactLabel({ impact, repairLabel }: ShardImpactProps) {
  return impact === undefined ? null : (
    <>
      <span className={impact === "stuck" || impact === "silent" ? "warning bold" : "muted"}>
        {IMPACT_LABELS[impact]}
      </span>{" "}
      {repairLabel === undefined ? null : <span className="shards-more muted truncate block">{repairLabel}</span>}
    </>
  );
}

interface SecondFailureRowProps {
  readonly forecast: OutageForecast;
  readonly machines: readonly MachineId[];
}

/** For each other machine, lists the shards that could not accept writes if it failed too. */
export function SecondFailureRow({ forecast: { secondFailures, pairs }, machines }: SecondFailureRowProps) {
  return (
    <tr className="shards-second">
      <th scope="row">
        2nd failure <span className="shards-more">stops writes to</span>
      </th>
      {machines.map((id) => {
        const second = secondFailures.find(({ machine }) => machine === id);
        const names = shardNames(second?.stoppedShards ?? []);
        return (
          <td key={id} className="text-centre">
            {names.length > 0 ? <b className="warning">{names.join(", ")}</b> : second === undefined ? "" : "none"}
          </td>
        );
      })}
      <td className="shards-aside">
        <span className="muted">
          {pairs.fatal} of {pairs.total} pairs <span className="shards-more">stop some writes</span>
        </span>
      </td>
    </tr>
  );
}
