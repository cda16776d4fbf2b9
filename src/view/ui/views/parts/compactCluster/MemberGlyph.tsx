/** The stage's glyph at the size of two lines of text, or the controller's box. */

import type { ReactNode } from "react";
import { FAULT_ICONS } from "../../../drawing/figures/machineFaults.ts";
import { MemberMark } from "../../cluster/stage/MemberMark.tsx";
import type { ClusterMember } from "./clusterMembers.ts";

export function MemberGlyph({ member }: { readonly member: ClusterMember }): ReactNode {
  const { kind, name, shape, hue, faults, controllerRole, isStandIn } = member;
  if (kind === "controller") return <span className="compact-controller bold">{name}</span>;
  const fault = faults[0]?.kind;
  return (
    <svg className="compact-glyph" viewBox="-24 -24 48 48" data-hue={hue ?? "settled"} aria-hidden="true">
      {shape === "dead" ? (
        <>
          <circle className="compact-outline" r="19" />
          <path className="compact-ink" d="M-8-8L8 8M-8 8L8-8" />
        </>
      ) : (
        <>
          {shape === "leader" ? <circle className="compact-ink" r="22.5" /> : null}
          {shape === "candidate" ? (
            <path className="compact-body" d="M0-23L23 0L0 23L-23 0Z" />
          ) : (
            <rect className="compact-body" x="-18.5" y="-18.5" width="37" height="37" rx={isStandIn ? 4 : 18.5} />
          )}
          <text
            className="bold"
            dy="0.35em"
            textLength={name.length > 2 ? 34 : undefined}
            lengthAdjust="spacingAndGlyphs"
          >
            {name}
          </text>
        </>
      )}
      {controllerRole && <MemberMark member={controllerRole} x={9} y={7} width={18} height={18} />}
      {fault === undefined ? null : (
        <g className="compact-fault" transform="translate(17 -15) scale(.8)">
          <circle r="11" />
          <path d={FAULT_ICONS[fault]} />
        </g>
      )}
    </svg>
  );
}
