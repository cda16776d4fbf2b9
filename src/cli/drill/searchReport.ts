/** Converts what a failure did to searches to its public form. */
import { type Micros, timeBetween, toSeconds } from "../../base/units.ts";
import type { CellResult, Range } from "../../drill/drillTypes.ts";
import type { DrillOpenRange, DrillSearches } from "./reportTypes.ts";

function reportRange({ min, max }: Range): DrillOpenRange {
  return { min: Number.isFinite(min) ? min : null, max: Number.isFinite(max) ? max : null };
}

export function reportSearches({ searches }: CellResult): DrillSearches {
  const { worstAnswer, graceSeconds, causes, spans, faultAt, scenario } = searches.worst.searches;
  const countSeconds = (time: Micros): number => toSeconds(timeBetween(faultAt, time));
  return {
    outageSeconds: reportRange(searches.outageSeconds),
    wrongSeconds: reportRange(searches.wrongSeconds),
    wrongUntilRepair: searches.wrongUntilRepair !== undefined,
    agreementSeconds: reportRange(searches.agreementSeconds),
    recovery: searches.recovery,
    worstAnswer,
    onlyIsolated: searches.onlyIsolated,
    graceSeconds,
    causes,
    spans: spans.map((span) => ({
      member: span.member,
      state: span.state,
      fromSeconds: countSeconds(span.from),
      toSeconds: span.to === null ? null : countSeconds(span.to),
      ...(span.worstAnswer && { worstAnswer: span.worstAnswer }),
    })),
    scenario,
  };
}
