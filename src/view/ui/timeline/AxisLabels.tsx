/** The column beside the timeline with the name of each lane. `labelColumn.ts` writes the values into it. */
import type { LaneName } from "../../layout/timelineRows.ts";
import { type AxisKind, rowName } from "./axisKinds.ts";

export function AxisLabels({ kind, lanes }: { readonly kind: AxisKind; readonly lanes: readonly LaneName[] }) {
  return (
    <dl className="time-labels fixed fine">
      {(["band", "outages", ...lanes] as const).map((row) => (
        <div key={row} className="time-label line gap-1 apart unbroken" data-row={row}>
          <dt className="quiet">
            {rowName(row, kind)} <span className="faint" />
          </dt>
          <dd className="strong">–</dd>
        </div>
      ))}
    </dl>
  );
}
