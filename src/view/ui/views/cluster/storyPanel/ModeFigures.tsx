import { Check, X } from "lucide-react";
import type { ReactNode } from "react";
import { OUTCOME_WORDS } from "../../../../../model/protocol/requests/outcomes.ts";
import type { ModeResult } from "../../../../../model/protocol/writes/modeCounts.ts";
import { formatOutcomes, listWriteOutcomes } from "../../../../narration/requests/counterText.ts";
import { formatCount } from "../../../../store/format.ts";
import "./modeFigures.css";

interface ModeFiguresProps {
  readonly result: ModeResult;
  /** True if only the lost or at-risk writes fit. */
  readonly isCompact?: boolean;
}

/** The lost, at-risk and unsuccessful writes of one replication mode. There is room for two counts. */
export function ModeFigures({ result, isCompact = false }: ModeFiguresProps): ReactNode {
  const { lost, atRisk, isRecorded, failures } = result;
  // A recorded result is frozen at the switch.
  const risk = atRisk > 0 ? [`${formatCount(atRisk)} ${isRecorded ? "then " : ""}${OUTCOME_WORDS.atRisk}`] : [];
  const warnings = [...risk, ...formatOutcomes(listWriteOutcomes(failures, 1), "write")];
  const showsLost = lost > 0 || atRisk === 0;
  const shownWarnings = warnings.slice(0, (isCompact ? 1 : 2) - Number(showsLost)).join(", ");
  const Icon = lost > 0 ? X : Check;
  return (
    <span className="mode-figures">
      {showsLost ? (
        <span className={lost > 0 ? "lost" : "mode-intact"}>
          {isCompact ? null : <Icon aria-hidden="true" />}
          {formatCount(lost)} {OUTCOME_WORDS.lost}
          {shownWarnings && ","}
        </span>
      ) : null}{" "}
      <span className="warning">{shownWarnings}</span>
    </span>
  );
}
