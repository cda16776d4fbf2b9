/** The timeline's write outages as a table for screen readers. */
import { formatClock } from "../../../../base/formatTime.ts";
import { shardName } from "../../../../model/protocol/shards/shards.ts";
import { formatNames } from "../../../store/format.ts";
import { describeOmittedOutages, selectVisibleOutages } from "../../drawing/timeAxis/outageBars.ts";
import { useViewState } from "../../shared/hooks/appContext.ts";

export function OutageTable({ maxRows }: { readonly maxRows: number }) {
  const { overall, byShard, omittedCount } = useViewState(selectVisibleOutages);
  if (overall.length === 0) return null;
  const isSharded = byShard.length > 0;
  const rows = (isSharded ? byShard : [overall])
    .flatMap((outages, shard) => outages.map((outage) => ({ shard, ...outage })))
    .sort((a, b) => a.from - b.from);
  const hiddenCount = omittedCount + Math.max(0, rows.length - maxRows);
  return (
    <table>
      <caption>
        {rows.every(({ isSlow }) => isSlow) ? "Slow writes" : "Write outages"}
        {hiddenCount === 0 ? "" : ` (${describeOmittedOutages(hiddenCount)})`}
      </caption>
      <thead>
        <tr>
          {isSharded ? <th scope="col">Shard</th> : null}
          <th scope="col">Clients</th>
          <th scope="col">From</th>
          <th scope="col">To</th>
        </tr>
      </thead>
      <tbody>
        {rows.slice(-maxRows).map(({ shard, clients, from, to, isSlow }) => (
          <tr key={`${shard} ${from}`}>
            {isSharded ? <td>{shardName(shard)}</td> : null}
            <td>
              {formatNames(clients)}
              {isSlow ? " (only slow)" : ""}
            </td>
            <td>{formatClock(from)}</td>
            <td>{to === undefined ? "now" : formatClock(to)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
