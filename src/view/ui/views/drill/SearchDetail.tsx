/** Why a cell's searches failed or were wrong: the cause, the picture and the three findings. */
import { Fragment, type ReactNode } from "react";
import type { CellResult, DrillColumn } from "../../../../drill/drillTypes.ts";
import { blameSearches } from "../../../../drill/searches/searchCauseText.ts";
import { listSearchFindings, type SearchTone } from "../../../../drill/searches/searchText.ts";
import { Cause } from "./Cause.tsx";
import { MemberBars } from "./MemberBars.tsx";

const FINDING_STYLES: Readonly<Record<SearchTone, string>> = { ok: "muted", outage: "strong", loss: "strong lost" };

export function SearchDetail({
  column,
  result,
}: {
  readonly column: DrillColumn;
  readonly result: CellResult;
}): ReactNode {
  const { worst } = result.searches;
  const explanation = blameSearches(worst, column);
  return (
    <>
      {explanation.cause === undefined ? null : (
        <p className="drill-cause">
          <Cause {...explanation} />
        </p>
      )}
      <MemberBars searches={worst.searches} />
      <dl className="drill-findings">
        {listSearchFindings(result).map(({ label, value, remark, tone }) => (
          <Fragment key={label}>
            <dt className="muted">{label}</dt>
            <dd>
              <span className={FINDING_STYLES[tone]}>{value}</span>
              {remark === undefined ? null : `, ${remark}`}
            </dd>
          </Fragment>
        ))}
      </dl>
      <p className="small muted">Worst run: {worst.scenario.about}</p>
    </>
  );
}
