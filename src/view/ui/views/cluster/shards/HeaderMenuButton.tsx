/** A column header button that opens the menu of a machine or zone. */
import { type ComponentProps, useRef, useState } from "react";
import type { ShardedClusterFrame } from "../../../../../model/protocol/frame.ts";
import { useView } from "../../../shared/hooks/appContext.ts";
import type { MenuGroup } from "../stage/menuEntry.ts";
import { MenuEntryList } from "../stage/StageMenu.tsx";

interface HeaderMenuButtonProps extends ComponentProps<"button"> {
  /** The name of the machine or zone. */
  readonly name: string;
  readonly entriesIn: (sharded: ShardedClusterFrame) => readonly MenuGroup[];
  /** If given, a press calls this and opens no menu. */
  readonly onChoose: (() => void) | undefined;
}

export function HeaderMenuButton({ name, entriesIn, onChoose, ...others }: HeaderMenuButtonProps) {
  const button = useRef<HTMLButtonElement>(null);
  const [opened, setOpened] = useState<"pointer" | "key">();
  const sharded = useView((state) => opened && state.sharded);
  const { current: element } = button;
  const hasMenu = onChoose === undefined;
  return (
    <>
      <button
        ref={button}
        type="button"
        aria-haspopup={hasMenu ? "menu" : undefined}
        aria-expanded={hasMenu ? opened !== undefined : undefined}
        // A click triggered by the keyboard has `detail` 0.
        onClick={onChoose ?? (({ detail }) => setOpened(detail === 0 ? "key" : "pointer"))}
        {...others}
      />
      {sharded === undefined || element === null ? null : (
        <MenuEntryList
          name={name}
          entries={entriesIn(sharded)}
          element={element}
          anchor={element}
          isByKey={opened === "key"}
          isOpen
          onClose={() => setOpened(undefined)}
        />
      )}
    </>
  );
}
