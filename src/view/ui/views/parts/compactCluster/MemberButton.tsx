/** A member's glyph in the compact cluster. Pressing it opens the member's menu. */
import { type MouseEvent, memo, type ReactNode, type RefObject, useLayoutEffect, useRef, useState } from "react";
import { type Address, isReplica } from "../../../../../base/ids.ts";
import { lazyComponent } from "../../../shared/controls/lazyComponent.tsx";
import { useServices } from "../../../shared/hooks/appContext.ts";
import { offerPressToLesson } from "../../cluster/stage/lessonPress.ts";
import { type ClusterMember, describeMember } from "./clusterMembers.ts";
import { MemberGlyph } from "./MemberGlyph.tsx";

const MemberMenu = lazyComponent("The menu", () => import("./MemberMenu.tsx"), { getCloser: ({ onClose }) => onClose });

interface MemberButtonProps {
  readonly member: ClusterMember;
  /** A member that changes sides gets a new button, to which this passes the focus. */
  readonly movedFocus: RefObject<Address | undefined>;
}

export const MemberButton = memo(function MemberButton({ member, movedFocus }: MemberButtonProps): ReactNode {
  const { id, kind, shape } = member;
  const services = useServices();
  const button = useRef<HTMLButtonElement>(null);
  const [openedBy, setOpened] = useState<"pointer" | "key">();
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
    services.store.getState().resetWhatIf();
    setOpened(detail === 0 ? "key" : "pointer");
  };
  const description = describeMember(member);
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
        aria-expanded={openedBy !== undefined}
        onClick={press}
      >
        <MemberGlyph member={member} />
      </button>
      {openedBy === undefined || button.current === null ? null : (
        <MemberMenu
          member={member}
          button={button.current}
          viaKeyboard={openedBy === "key"}
          onClose={() => setOpened(undefined)}
        />
      )}
    </>
  );
});
