/** The toolbar's verdict on the run. It opens all counts and guarantees. */

import { Check, type LucideIcon, Minus, TriangleAlert, X } from "lucide-react";
import { type ReactNode, useRef } from "react";
import type { ModeResult } from "../../../../model/protocol/writes/modeCounts.ts";
import { type RunVerdict, selectVerdict } from "../../../narration/guarantees/verdictText.ts";
import { SHORT_MODE_TITLES } from "../../../store/clusterKind.ts";
import { hasHarmedWrites, rankOtherModes, selectFairComparison } from "../../../store/writes/modeResults.ts";
import { useCollapseLevel } from "../../shared/controls/useCollapseLevel.ts";
import { useEqualViewState, useViewState } from "../../shared/hooks/appContext.ts";
import { useComparedModes } from "../../shared/hooks/useComparedModes.ts";
import { ModeFigures } from "../../views/cluster/storyPanel/ModeFigures.tsx";

/** The icon repeats the verdict's colour. */
const ICONS: Readonly<Record<RunVerdict["state"], LucideIcon>> = {
  intact: Check,
  failed: TriangleAlert,
  conflict: TriangleAlert,
  atRisk: TriangleAlert,
  counted: Minus,
  named: X,
  broken: X,
};

/** The verdict adapts to the space that the other controls leave, so that its changing text moves none of them. */
const COLLAPSE_LEVEL = { twoLines: 1, smallText: 2, short: 3 };

function ModeLine({ result, isCompact }: { readonly result: ModeResult; readonly isCompact: boolean }): ReactNode {
  const qualifier = result.replay === "included" ? " with replay" : "";
  return (
    <span>
      {SHORT_MODE_TITLES[result.mode]}
      {isCompact ? "" : qualifier}: <ModeFigures result={result} isCompact={isCompact} />
    </span>
  );
}

/** If modes have met the same faults, shows two results: the other mode that lost the most, and the current mode. */
export function Verdict(): ReactNode {
  const { state, label, shortText, description } = useEqualViewState(selectVerdict);
  const modes = useComparedModes(selectFairComparison);
  const openDialog = useViewState((view) => view.openDialog);
  const [current, [otherMode]] = [modes.at(-1), rankOtherModes(modes)];
  const isSplit = current !== undefined && otherMode !== undefined && state !== "broken" && state !== "conflict";
  const container = useRef<HTMLDivElement>(null);
  const level = useCollapseLevel(
    container,
    COLLAPSE_LEVEL.short,
    `${state} ${otherMode?.mode} ${current?.mode} ${current && hasHarmedWrites(current)}`,
  );
  const isCompact = level >= COLLAPSE_LEVEL.short;
  const Icon = ICONS[state];
  return (
    // The counts change several times a second, which is too often to announce.
    <div
      ref={container}
      className="bar-space row"
      role="status"
      aria-live={state === "broken" ? undefined : "off"}
      aria-label={`Guarantees: ${isSplit ? "results by mode" : description}`}
    >
      <button
        type="button"
        className="bar-verdict button flex-none"
        data-kind="quiet"
        data-state={isSplit ? "split" : state}
        data-stacked={isSplit && level >= COLLAPSE_LEVEL.twoLines ? "" : undefined}
        data-small={isSplit && level >= COLLAPSE_LEVEL.smallText ? "" : undefined}
        data-short={isCompact ? "" : undefined}
        aria-haspopup="dialog"
        title="Show all counts and guarantees"
        onClick={() => openDialog({ kind: "verdicts" })}
      >
        {isSplit ? (
          <>
            <ModeLine result={otherMode} isCompact={isCompact} /> <ModeLine result={current} isCompact={isCompact} />
          </>
        ) : (
          <>
            <Icon size="1.1em" aria-hidden="true" />
            {isCompact ? shortText : label}
          </>
        )}
      </button>
    </div>
  );
}
