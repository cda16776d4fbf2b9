/** The mark of a controller member, for the parts of the page that React draws. */
import type { SVGProps } from "react";
import type { MemberRole } from "../../../../store/controller/controllerStatusText.ts";
import { MARK_BOX, MARK_SIGNS, MARK_VIEW_BOX } from "../../../drawing/figures/memberMark.ts";

interface MemberMarkProps extends Pick<SVGProps<SVGSVGElement>, "x" | "y" | "width" | "height"> {
  readonly member: MemberRole;
}

export function MemberMark({ member, ...box }: MemberMarkProps) {
  return (
    <svg className="member-mark" viewBox={MARK_VIEW_BOX} data-role={member} aria-hidden="true" {...box}>
      <rect {...MARK_BOX} />
      <path d={MARK_SIGNS[member]} />
    </svg>
  );
}
