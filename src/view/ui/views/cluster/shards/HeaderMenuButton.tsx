/** A column header button that opens the menu of a machine or zone. */
import { type ComponentProps, useRef, useState } from "react";
import type { ShardedClusterFrame } from "../../../../../model/protocol/frame.ts";
import { useViewState } from "../../../shared/hooks/appContext.ts";
import type { MenuGroup } from "../stage/menuEntry.ts";
import { MenuEntryList } from "../stage/StageMenu.tsx";

interface HeaderMenuButtonProps extends ComponentProps<"button"> {
  /** The name of the machine or zone. */
  readonly name: string;
  readonly listEntries: (sharded: ShardedClusterFrame) => readonly MenuGroup[];
  /** If given, a press calls this and opens no menu. */
  readonly onChoose: (() => void) | undefined;
}

export function HeaderMenuButton({ name, listEntries, onChoose, ...buttonProps }: HeaderMenuButtonProps) {
  const button = useRef<HTMLButtonElement>(null);
  const [openedBy, setOpenedBy] = useState<"pointer" | "key">();
  const sharded = useViewState((state) => openedBy && state.sharded);
  const { current: element } = button;
  const hasMenu = onChoose === undefined;
  return (
    <>
      <button
        ref={button}
        type="button"
        aria-haspopup={hasMenu ? "menu" : undefined}
        aria-expanded={hasMenu ? openedBy !== undefined : undefined}
        // A click triggered by the keyboard has `detail` 0.
        onClick={onChoose ?? (({ detail }) => setOpenedBy(detail === 0 ? "key" : "pointer"))}
        {...buttonProps}
      />
      {sharded === undefined || element === null ? null : (
        <MenuEntryList
          name={name}
          entries={listEntries(sharded)}
          element={element}
          anchor={element}
          viaKeyboard={openedBy === "key"}
          isOpen
          onClose={() => setOpenedBy(undefined)}
        />
      )}
    </>
  );
}
