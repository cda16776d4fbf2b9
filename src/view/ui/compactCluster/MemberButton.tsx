/** One member of the compact cluster: its glyph, role and faults. Pressing it opens its menu. */
import { type MouseEvent, memo, type ReactNode, type RefObject, useLayoutEffect, useRef, useState } from "react";
import { type Address, isReplica } from "../../../base/ids.ts";
import { resetWhatIfValues } from "../../controllers/closePreview.ts";
import { lazyComponent } from "../controls/lazyComponent.tsx";
import { useServices } from "../hooks/appContext.ts";
import { offerPressToLesson } from "../stage/lessonPress.ts";
import { type ClusterMember, describeMember } from "./clusterMembers.ts";
import { MemberGlyph } from "./MemberGlyph.tsx";

const MemberMenu = lazyComponent("The menu", () => import("./MemberMenu.tsx"), { closes: ({ onClose }) => onClose });

interface MemberButtonProps {
  readonly member: ClusterMember;
  /** A member that changes sides gets a new button, to which this passes the focus. */
  readonly movedFocus: RefObject<Address | undefined>;
}

export const MemberButton = memo(function MemberButton({ member, movedFocus }: MemberButtonProps): ReactNode {
  const { id, kind, name, shape, role, term, faults } = member;
  const services = useServices();
  const button = useRef<HTMLButtonElement>(null);
  const [opened, setOpened] = useState<"pointer" | "key">();
  useLayoutEffect(() => {
    const element = button.current;
    if (movedFocus.current === id) {
      element?.focus({ preventScroll: true });
      movedFocus.current = undefined;
    }
    return () => {
      if (element === document.activeElement || element?.ariaExpanded === "true") movedFocus.current = id;
    };
  }, [id, movedFocus]);
  const press = ({ currentTarget, detail }: MouseEvent<HTMLElement>): void => {
    if (offerPressToLesson(services, currentTarget, kind === "replica" && isReplica(id) ? id : undefined)) return;
    // Menus act on the real run, so close any what-if preview.
    resetWhatIfValues(services);
    setOpened(detail === 0 ? "key" : "pointer");
  };
  const description = describeMember(member);
  // A clock's error takes too many words for the caption, so it has only its icon.
  const fault = faults.find((one) => one.kind !== "clock");
  return (
    <>
      <button
        ref={button}
        type="button"
        className="compact-button"
        data-shape={shape}
        title={description}
        aria-label={description}
        aria-haspopup="menu"
        aria-expanded={opened !== undefined}
        onClick={press}
      >
        <MemberGlyph member={member} />
        <span className="compact-caption">
          {fault === undefined ? null : <span className="warning strong">{fault.words}</span>}{" "}
          <span>{shape === "dead" && kind !== "controller" ? `${name} ${role}` : role}</span>{" "}
          {term === undefined ? null : <span className="compact-term quiet">term {term}</span>}
        </span>
      </button>
      {opened === undefined || button.current === null ? null : (
        <MemberMenu
          member={member}
          button={button.current}
          isByKey={opened === "key"}
          onClose={() => setOpened(undefined)}
        />
      )}
    </>
  );
});
