import { Menu } from "@base-ui/react/menu";
import { ChevronDown, ChevronRight, ChevronUp } from "lucide-react";
import { type ReactNode, useEffect, useRef, useState } from "react";
import { NARROW_VIEWPORT } from "../browser/breakpoints.ts";
import { useMediaQuery } from "../hooks/useMediaQuery.ts";

interface SubmenuProps {
  readonly name: string;
  readonly children: ReactNode;
}

function InlineSubmenu({ name, children }: SubmenuProps) {
  const [isOpen, setOpen] = useState(false);
  const container = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (isOpen) container.current?.scrollIntoView({ block: "nearest" });
  }, [isOpen]);
  const Chevron = isOpen ? ChevronUp : ChevronDown;
  return (
    <div ref={container}>
      <Menu.Item
        className="menu-item justify-between wrap-anywhere"
        aria-expanded={isOpen}
        closeOnClick={false}
        onClick={() => setOpen(!isOpen)}
      >
        {name}
        <Chevron size={16} aria-hidden="true" />
      </Menu.Item>
      {isOpen ? (
        <Menu.Group className="menu-nested" aria-label={name}>
          {children}
        </Menu.Group>
      ) : null}
    </div>
  );
}

/** A submenu that opens beside its parent. A phone has no space for that, so there it expands in place. */
export function Submenu({ name, children }: SubmenuProps) {
  const trigger = useRef<HTMLDivElement>(null);
  const [side, setSide] = useState<"left" | "right">("right");
  // Once a menu has had to open to the left, turning back would cover the menu before it.
  const followParent = (): void =>
    setSide(trigger.current?.closest("[role=menu]")?.getAttribute("data-side") === "left" ? "left" : "right");
  if (useMediaQuery(NARROW_VIEWPORT)) return <InlineSubmenu name={name}>{children}</InlineSubmenu>;
  return (
    <Menu.SubmenuRoot onOpenChange={followParent}>
      <Menu.SubmenuTrigger ref={trigger} className="menu-item justify-between wrap-anywhere">
        {name}
        <ChevronRight size={16} aria-hidden="true" />
      </Menu.SubmenuTrigger>
      <Menu.Portal>
        <Menu.Positioner
          className="popup-positioner"
          positionMethod="fixed"
          side={side}
          sideOffset={2}
          alignOffset={-5}
        >
          <Menu.Popup className="popup menu">{children}</Menu.Popup>
        </Menu.Positioner>
      </Menu.Portal>
    </Menu.SubmenuRoot>
  );
}
