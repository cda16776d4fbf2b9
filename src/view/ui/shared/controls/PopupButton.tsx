import {
  type ComponentType,
  type KeyboardEvent,
  type MouseEvent,
  type ReactNode,
  type RefObject,
  useRef,
  useState,
} from "react";
import { Button } from "./Button.tsx";
import { lazyComponent } from "./lazyComponent.tsx";

/** The props of a menu or popover. `anchor` is the button that opened it. */
export interface PopupProps {
  readonly isOpen: boolean;
  readonly anchor: RefObject<HTMLButtonElement | null>;
  readonly onOpen: (isOpen: boolean) => void;
  /** True when the popup was opened with the keyboard. A menu then selects its first entry. */
  readonly viaKeyboard: boolean;
  /** The last letter or digit pressed after opening, while the button still had the focus. */
  readonly earlyKey: string | undefined;
}

/** Creates a lazily loaded popup. `name` starts the message shown if loading fails, as in "The menu". */
export function lazyPopup<Props extends PopupProps>(
  name: string,
  load: () => Promise<{ readonly default: ComponentType<Props> }>,
): ComponentType<Props> {
  return lazyComponent(name, load, { getCloser: ({ isOpen, onOpen }) => (isOpen ? () => onOpen(false) : undefined) });
}

interface PopupButtonProps {
  readonly className?: string;
  readonly kind?: "icon" | "quiet";
  /** The name for screen readers, if the button has only an icon. */
  readonly name?: string;
  readonly popupKind: "menu" | "dialog";
  /** A component created by {@link lazyPopup}. */
  readonly popup: ComponentType<PopupProps>;
  readonly children: ReactNode;
}

/** A button that loads its popup, and the positioning library, on the first press. */
export function PopupButton({ className, kind, name, popupKind, popup: Popup, children }: PopupButtonProps) {
  const button = useRef<HTMLButtonElement>(null);
  const [isOpen, setOpen] = useState(false);
  const [wasOpened, setOpened] = useState(false);
  const [viaKeyboard, setViaKeyboard] = useState(false);
  const [earlyKey, setEarlyKey] = useState<string>();
  // A popover closes on any press outside it, before this button gets the click.
  const wasOpenAtPress = useRef(false);
  const toggle = ({ detail }: MouseEvent) => {
    // A click without a pointer comes from Enter, Space or a screen reader.
    setViaKeyboard(detail === 0);
    setEarlyKey(undefined);
    setOpened(true);
    setOpen(!(detail === 0 ? isOpen : wasOpenAtPress.current));
  };
  // While the popup is being loaded, the button still has the focus.
  const onKeyDown = (event: KeyboardEvent) => {
    if (!isOpen) return;
    if (/^[\p{L}\d]$/u.test(event.key) && !(event.ctrlKey || event.metaKey || event.altKey)) setEarlyKey(event.key);
    if (event.key !== "Escape") return;
    event.preventDefault();
    setOpen(false);
  };
  return (
    <>
      <Button
        ref={button}
        className={className}
        kind={kind}
        aria-label={name}
        aria-haspopup={popupKind}
        aria-expanded={isOpen}
        onPointerDown={() => {
          wasOpenAtPress.current = isOpen;
        }}
        onClick={toggle}
        onKeyDown={onKeyDown}
      >
        {children}
      </Button>
      {wasOpened ? (
        <Popup isOpen={isOpen} viaKeyboard={viaKeyboard} earlyKey={earlyKey} anchor={button} onOpen={setOpen} />
      ) : null}
    </>
  );
}
