/** Each row's name, left of the axis, and its value, right of it. `labelColumn.ts` writes the values. */
import { type AxisRows, LANES } from "../../../layout/timeline/timelineRows.ts";
import { type AxisKind, metricName, rowName } from "../../drawing/timeAxis/axisKinds.ts";
import { selectVisibleOutages } from "../../drawing/timeAxis/outageBars.ts";
import { useViewState } from "../../shared/hooks/appContext.ts";

interface AxisLabelsProps {
  readonly kind: AxisKind;
  readonly rows: AxisRows;
  readonly isSharded: boolean;
}

export function AxisLabels({ kind, rows, isSharded }: AxisLabelsProps) {
  const hasOutages = useViewState((state) => selectVisibleOutages(state).overall.some(({ isSlow }) => !isSlow));
  const namesOutages = (isSharded || !rows.isBrief) && rows.outages.height >= rows.labelHeight;
  // The name stands beside the first of the two rows for leaders.
  const hasTwoRows = kind.hasTerms && !isSharded && rows.band.height >= 2 * rows.labelHeight;
  const band = hasTwoRows ? { ...rows.band, height: rows.band.height / 2 } : rows.band;
  return (
    <dl className="time-labels flex-none small" data-brief={rows.isBrief}>
      {(["band", "outages", ...LANES] as const).map((row) =>
        rows[row] === undefined || (row === "outages" && !namesOutages) ? null : (
          // Values are written outside React, so the key discards a shard's values when the overview returns.
          <div
            key={`${row} ${isSharded}`}
            className="time-label row justify-between nowrap"
            data-row={row}
            hidden={row === "outages" && !hasOutages}
            style={row === "band" ? band : rows[row]}
          >
            <dt className="muted" title={metricName(row)}>
              {isSharded && row === "band" ? "Shards" : rowName(row, kind)} <span />
              {metricName(row) && <code className="sr-only"> {metricName(row)}</code>}
            </dt>
            <dd className="strong" />
          </div>
        ),
      )}
    </dl>
  );
}
