/** One row for writes that were lost together, or for a series of writes with an unknown outcome. */
import type { NarrationContext } from "../../../../narration/eventText.ts";
import { describeFeedRow, type FeedRow, getRowEvents } from "../../../../narration/feedRows.ts";
import { LinkButton } from "../../../shared/controls/LinkButton.tsx";
import { WhyButton } from "../../../shared/controls/WhyButton.tsx";
import { useView } from "../../../shared/hooks/appContext.ts";
import { EventLine, LossIcon } from "./EventRow.tsx";

interface WritesRowProps {
  readonly row: Extract<FeedRow, { readonly kind: "losses" | "unknown" }>;
  readonly context: NarrationContext;
  readonly isLater: boolean;
}

export function WritesRow({ row, context, isLater }: WritesRowProps) {
  const openDialog = useView((state) => state.openDialog);
  const [first] = getRowEvents(row);
  const words = describeFeedRow(row, context);
  const list = row.kind === "losses" ? "lost" : "failed";
  return (
    <EventLine event={first} isLater={isLater}>
      <span>
        {list === "lost" ? <LossIcon /> : null}
        {words}
        <WhyButton question={{ kind: "fact", at: first.at, sequence: first.sequence }} about={words} />{" "}
        {/* The list ends at the playhead. */}
        {isLater ? null : (
          <LinkButton onPress={() => openDialog({ kind: "writes", list })}>List all {list} writes</LinkButton>
        )}
      </span>
    </EventLine>
  );
}
