/** What the inspector shows. */
import type { MessageFrame } from "../../../model/protocol/frame.ts";
import type { InspectionTarget } from "../../../model/protocol/inspection/inspection.ts";
import type { UiState } from "../uiState.ts";

/** Undefined while the inspector is closed. */
export function selectInspected({ panelCover }: UiState): InspectionTarget | undefined {
  return panelCover?.kind === "inspector" ? panelCover.target : undefined;
}

export function identifyMessage(
  message: Pick<MessageFrame, "id" | "from" | "to" | "sentAt">,
): Extract<InspectionTarget, { kind: "message" }> {
  const { id, from, to, sentAt } = message;
  return { kind: "message", messageId: id, from, to, sentAt };
}
