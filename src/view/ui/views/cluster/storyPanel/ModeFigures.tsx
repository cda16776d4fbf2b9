import { Check, X } from "lucide-react";
import type { ReactNode } from "react";
import { countFailures } from "../../../../../model/protocol/requests/requests.ts";
import type { ModeResult } from "../../../../../model/protocol/writes/modeCounts.ts";
import { formatCount } from "../../../../store/format.ts";
import "./modeFigures.css";

interface ModeFiguresProps {
  readonly result: ModeResult;
  /** True if only the most serious figure fits. */
  readonly isCompact?: boolean;
}

/** The lost, at-risk and failed writes of one replication mode. */
export function ModeFigures({ result, isCompact = false }: ModeFiguresProps): ReactNode {
  const { lost, atRisk } = result;
  const failed = countFailures(result.failures);
  // A recorded result is frozen at the switch.
  const risk = result.isRecorded ? "then at risk" : "at risk";
  if (isCompact) {
    const [count, label] =
      lost > 0 || atRisk + failed === 0 ? [lost, "lost"] : atRisk > 0 ? [atRisk, risk] : [failed, "failed"];
    return (
      <span className={lost > 0 ? "lost" : count > 0 ? "warning" : "mode-intact"}>
        {formatCount(count)} {label}
      </span>
    );
  }
  return (
    <span className="mode-figures">
      {lost === 0 && atRisk > 0 ? null : (
        <span className={lost > 0 ? "lost" : "mode-intact"}>
          {lost > 0 ? <X aria-hidden="true" /> : <Check aria-hidden="true" />}
          {formatCount(lost)} lost,
        </span>
      )}{" "}
      {atRisk > 0 ? (
        <span className="warning">
          {formatCount(atRisk)} {risk},
        </span>
      ) : null}{" "}
      <span className={failed > 0 ? "warning" : "muted"}>{formatCount(failed)} failed</span>
    </span>
  );
}
