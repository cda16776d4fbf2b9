/** The column beside the timeline with the name of each lane. `labelColumn.ts` writes the values into it. */
import { type AxisRows, LANES } from "../../../layout/timelineRows.ts";
import { type AxisKind, rowName } from "../../drawing/timeAxis/axisKinds.ts";

export function AxisLabels({ kind, rows }: { readonly kind: AxisKind; readonly rows: AxisRows }) {
  return (
    <dl className="time-labels fixed fine">
      {(["band", "outages", ...LANES] as const).map((row) => {
        const height = rows[row]?.height;
        return height === undefined ? null : (
          <div key={row} className="time-label row gap-1 apart unbroken" data-row={row} style={{ height }}>
            <dt className="quiet">
              {rowName(row, kind)} <span className="faint" />
            </dt>
            <dd className="strong">–</dd>
          </div>
        );
      })}
    </dl>
  );
}
