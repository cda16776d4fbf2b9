import { useState } from "react";
import { formatClock } from "../../../base/instants.ts";
import { duration } from "../../store/format.ts";
import { useServices, useView } from "../appContext.ts";
import { DialogFrame } from "../controls/DialogFrame.tsx";
import { axisKindOf } from "./axisKinds.ts";
import { laneTexts, ownedText } from "./reading.ts";
import { readings } from "./values.ts";

/** The dialog with the values of the lanes as a table, at regular instants from the beginning to the playhead. */
export default function ValuesDialog() {
  const { store } = useServices();
  const [rows] = useState(() => readings(store.getState()));
  const kind = useView(axisKindOf);
  const kept = kind.keepsWrites ? ["Kept"] : [];
  return (
    <DialogFrame
      title="Values of the time axis"
      description="Of each lane the replica that is furthest behind, search recall of the one that finds least; quantiles and availability of the writes asked for around each instant."
      wide
    >
      <div className="scrolls">
        <table className="facts small wide unbroken to-right">
          <thead>
            <tr>
              {["At", kind.band, "Lag", kind.queue, ...kept, "Recall", "Last write", "p50", "p99", "Available"].map(
                (name) => (
                  <th key={name} scope="col">
                    {name}
                  </th>
                ),
              )}
            </tr>
          </thead>
          <tbody>
            {rows.map((reading) => {
              const { at, bucket } = reading;
              const texts = laneTexts(reading);
              return (
                <tr key={at}>
                  <th scope="row">{formatClock(at)}</th>
                  <td>{kind.bandText(reading)}</td>
                  <td>{ownedText(texts.lag)}</td>
                  <td>{ownedText(texts.queue)}</td>
                  {kind.keepsWrites ? <td>{ownedText(texts.kept)}</td> : null}
                  <td>{ownedText(texts.recall)}</td>
                  <td>{texts.writes.value}</td>
                  <td>{bucket?.p50 === undefined ? "–" : duration(bucket.p50)}</td>
                  <td>{bucket?.p99 === undefined ? "–" : duration(bucket.p99)}</td>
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
