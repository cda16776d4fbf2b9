/** Shows the timeline's metrics as a table, sampled at regular times from the start of the run to the playhead. */

import { useState } from "react";
import { formatClock, formatDuration } from "../../../../base/formatTime.ts";
import { shardName } from "../../../../model/protocol/shards/shards.ts";
import { axisKindOf } from "../../drawing/timeAxis/axisKinds.ts";
import { formatLaneValues, formatValueWithReplica } from "../../drawing/timeAxis/laneValues.ts";
import { DialogFrame } from "../../shared/controls/DialogFrame.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { sampleLaneValues } from "./metricsExport.ts";

function ValuesDialog({ shard }: { readonly shard: number | undefined }) {
  const { store } = useServices();
  const [rows] = useState(() => sampleLaneValues(store.getState()));
  const kind = useViewState(axisKindOf);
  const hintColumns = kind.keepsWrites ? ["Hints"] : [];
  return (
    <DialogFrame
      title={shard === undefined ? "Timeline values" : `Timeline values of shard ${shardName(shard)}`}
      description="Each row shows the worst replica: the one furthest behind, or with the lowest recall. Latency percentiles and availability cover the writes sent around that time."
      wide
    >
      <div className="overflow-auto">
        <table className="data-table small full-width nowrap text-right">
          <thead>
            <tr>
              {[
                "Time",
                kind.band,
                "Lag",
                kind.queue,
                ...hintColumns,
                "Recall",
                "Last write",
                "p50",
                "p99",
                "Available",
              ].map((name) => (
                <th key={name} scope="col">
                  {name}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map((values) => {
              const { at, bucket } = values;
              const texts = formatLaneValues(values);
              return (
                <tr key={at}>
                  <th scope="row">{formatClock(at)}</th>
                  <td>{kind.bandText(values)}</td>
                  <td>{formatValueWithReplica(texts.lag)}</td>
                  <td>{formatValueWithReplica(texts.queue)}</td>
                  {kind.keepsWrites ? <td>{formatValueWithReplica(texts.kept)}</td> : null}
                  <td>{formatValueWithReplica(texts.recall)}</td>
                  <td>{texts.writes.value}</td>
                  <td>{bucket?.p50 === undefined ? "–" : formatDuration(bucket.p50)}</td>
                  <td>{bucket?.p99 === undefined ? "–" : formatDuration(bucket.p99)}</td>
                  <td>{texts.availability.value}</td>
                </tr>
              );
            })}
          </tbody>
        </table>
      </div>
    </DialogFrame>
  );
}

/** The table is sampled once, so it waits for the first frame of a shard that has just been opened. */
export default function MetricsDialog() {
  const shard = useViewState((state) => state.shard);
  const isShown = useViewState(({ sharded }) => sharded?.selectedShard === shard);
  return isShown ? <ValuesDialog shard={shard} /> : null;
}
