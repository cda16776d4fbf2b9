/** Like the partition form, the inspector borrows the side panel, and gives it back when it closes. */
import type { MessageFrame } from "../../../model/protocol/frame.ts";
import type { InspectionTarget } from "../../../model/protocol/inspection/inspection.ts";
import type { UiState } from "../uiState.ts";

/** Undefined while the inspector is closed. */
export function selectInspected({ panel, isPanelOpen, inspected }: UiState): InspectionTarget | undefined {
  return isPanelOpen && panel === "inspector" ? inspected : undefined;
}

export function identifyMessage(
  message: Pick<MessageFrame, "id" | "from" | "to" | "sentAt">,
): Extract<InspectionTarget, { kind: "message" }> {
  const { id, from, to, sentAt } = message;
  return { kind: "message", flight: id, from, to, sentAt };
}
