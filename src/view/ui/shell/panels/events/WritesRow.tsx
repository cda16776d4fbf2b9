/** One row for writes that were lost together, or for a series of writes with an unknown outcome. */
import { toWhyQuestion } from "../../../../../model/protocol/events/outcomeCauses.ts";
import { isAtRisk, type NarrationContext } from "../../../../narration/events/eventText.ts";
import { describeFeedRow, type FeedRow, getRowEvents } from "../../../../narration/events/feedRows.ts";
import { LinkButton } from "../../../shared/controls/LinkButton.tsx";
import { WhyButton } from "../../../shared/controls/WhyButton.tsx";
import { useViewState } from "../../../shared/hooks/appContext.ts";
import { EventLine, LossIcon } from "./EventRow.tsx";

interface WritesRowProps {
  readonly row: Extract<FeedRow, { readonly kind: "losses" | "unknown" }>;
  readonly context: NarrationContext;
  readonly isAfterPlayhead: boolean;
}

export function WritesRow({ row, context, isAfterPlayhead }: WritesRowProps) {
  const openDialog = useViewState((state) => state.openDialog);
  const [first] = getRowEvents(row);
  const text = describeFeedRow(row, context);
  const isWarning = isAtRisk(first, context);
  const list = row.kind === "losses" ? "lost" : "failed";
  return (
    <EventLine event={first} isAfterPlayhead={isAfterPlayhead} isWarning={isWarning}>
      <span>
        {list === "lost" ? <LossIcon isWarning={isWarning} /> : null}
        {text}
        <WhyButton question={toWhyQuestion(first)} eventText={text} /> {/* The list ends at the playhead. */}
        {isAfterPlayhead ? null : (
          <LinkButton onPress={() => openDialog({ kind: "writes", list })}>
            List all {isWarning ? "writes at risk" : `${list} writes`}
          </LinkButton>
        )}
      </span>
    </EventLine>
  );
}
