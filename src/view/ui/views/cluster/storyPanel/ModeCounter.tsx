import { Check, X } from "lucide-react";
import type { ReactNode } from "react";
import type { ModeResult } from "../../../../../model/protocol/modeCounts.ts";
import { countFailures } from "../../../../../model/protocol/requests.ts";
import { describeModeResult } from "../../../../narration/modeResultText.ts";
import { MODE_TITLES } from "../../../../store/clusterKind.ts";
import { formatCount } from "../../../../store/format.ts";
import { Tooltip } from "../../../shared/controls/Tooltip.tsx";
import { useView } from "../../../shared/hooks/appContext.ts";

/** The lost and failed writes of one replication mode. A click opens the details of all modes. */
export function ModeCounter({ result }: { readonly result: ModeResult }): ReactNode {
  const { mode, lost, atRisk, replay, isRecorded } = result;
  const failed = countFailures(result.failures);
  const openDialog = useView((state) => state.openDialog);
  return (
    <Tooltip text={describeModeResult(result)}>
      <button type="button" className="counters-mode round" onClick={() => openDialog({ kind: "verdicts" })}>
        <span className="strong">
          {MODE_TITLES[mode]}
          {replay === "included" ? " (with replay)" : isRecorded && atRisk > 0 ? " (at the switch)" : ""}:
        </span>{" "}
        <span className="counters-results bold">
          {lost === 0 && atRisk > 0 ? null : (
            <span className={`counters-lost ${lost > 0 ? "lost" : ""}`}>
              {lost > 0 ? <X aria-hidden="true" /> : <Check aria-hidden="true" />}
              {formatCount(lost)} lost,
            </span>
          )}{" "}
          {atRisk > 0 ? <span className="warning">{formatCount(atRisk)} at risk,</span> : null}{" "}
          <span className={failed > 0 ? "warning" : "quiet"}>{formatCount(failed)} failed</span>
        </span>
      </button>
    </Tooltip>
  );
}
