/** The mark of a controller member: a small copy of the controller's box, with a sign for the member's role. */
import type { MemberRole } from "../../../store/controller/controllerStatusText.ts";
import { appendSvg, writeAttribute } from "./domUpdates.ts";

const STAR = "M0-7L2.1-2.3L7-1.8L3.3 1.5L4.4 6.4L0 3.8L-4.4 6.4L-3.3 1.5L-7-1.8L-2.1-2.3Z";

export const MARK_VIEW_BOX = "-10 -10 20 20";
export const MARK_BOX = { x: -9, y: -9, width: 18, height: 18, rx: 3 };
export const MARK_SIGNS: Readonly<Record<MemberRole, string>> = {
  leading: STAR,
  successor: STAR,
  voting: "M-3-3H3V3H-3Z",
  away: "M-4-4L4 4M-4 4L4-4",
};

export function createMemberMark(parent: Element) {
  const element = appendSvg(parent, "svg", "member-mark", { viewBox: MARK_VIEW_BOX });
  appendSvg(element, "rect", "", MARK_BOX);
  const icon = appendSvg(element, "path", "");
  return (role: MemberRole) => {
    writeAttribute(element, "data-role", role);
    writeAttribute(icon, "d", MARK_SIGNS[role]);
  };
}
