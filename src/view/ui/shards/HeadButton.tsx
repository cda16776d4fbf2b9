/** A button in the head of the table that opens the menu of a machine or a zone. */
import { type ComponentProps, useRef, useState } from "react";
import type { StoreFrame } from "../../../model/protocol/frame.ts";
import { useView } from "../appContext.ts";
import { EntryList } from "../stage/FigureMenu.tsx";
import type { MenuGroup } from "../stage/menuEntry.ts";

interface HeadButtonProps extends ComponentProps<"button"> {
  /** The name of the thing that the entries affect. */
  readonly name: string;
  readonly entriesIn: (store: StoreFrame) => readonly MenuGroup[];
  /** If given, a press calls this and opens no menu. */
  readonly onChoose: (() => void) | undefined;
}

export function HeadButton({ name, entriesIn, onChoose, ...others }: HeadButtonProps) {
  const button = useRef<HTMLButtonElement>(null);
  const [opened, setOpened] = useState<"pointer" | "key">();
  const store = useView((state) => opened && state.store);
  const { current: element } = button;
  const hasMenu = onChoose === undefined;
  return (
    <>
      <button
        ref={button}
        type="button"
        aria-haspopup={hasMenu ? "menu" : undefined}
        aria-expanded={hasMenu ? opened !== undefined : undefined}
        // Pressing a key causes a click without a pointer.
        onClick={onChoose ?? (({ detail }) => setOpened(detail === 0 ? "key" : "pointer"))}
        {...others}
      />
      {store === undefined || element === null ? null : (
        <EntryList
          name={name}
          entries={entriesIn(store)}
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
