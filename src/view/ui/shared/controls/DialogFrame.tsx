import { Dialog } from "@base-ui/react/dialog";
import { X } from "lucide-react";
import { type ReactNode, type RefObject, useRef } from "react";
import { useCloseDialog } from "../hooks/appContext.ts";
import "../styles/dialogs.css";

interface DialogFrameProps {
  readonly title: string;
  readonly description?: string | undefined;
  /** The width: narrow by default, true for lists, "gallery" for several columns, "page" for the whole page. */
  readonly wide?: boolean | "gallery" | "page";
  /** The element that gets the focus first, or the dialog itself; by default the first control. */
  readonly focus?: RefObject<HTMLElement | null> | "dialog" | undefined;
  /** Called on close. Return false to stop focus from returning to the button that opened the dialog. */
  readonly returnsFocus?: () => boolean;
  /** For a dialog that is not the view state's `dialog`. */
  readonly onClose?: () => void;
  readonly children: ReactNode;
}

/** The shared frame of all modal dialogs. It is open for as long as it is rendered. */
export function DialogFrame(props: DialogFrameProps) {
  const closeDialog = useCloseDialog();
  const { title, description, wide = false, focus, returnsFocus, onClose: close = closeDialog, children } = props;
  const popup = useRef<HTMLDivElement>(null);
  return (
    <Dialog.Root open onOpenChange={(isOpen) => isOpen || close()}>
      <Dialog.Portal>
        <Dialog.Backdrop className="dialog-backdrop" />
        <Dialog.Popup
          ref={popup}
          className="dialog box column gap-3"
          data-wide={typeof wide === "string" ? wide : wide ? "" : undefined}
          initialFocus={focus === "dialog" ? popup : focus}
          finalFocus={returnsFocus}
        >
          <Dialog.Title className="dialog-title large row gap-0 tap-target">{title}</Dialog.Title>
          {description === undefined ? null : <Dialog.Description className="muted">{description}</Dialog.Description>}
          {children}
          <Dialog.Close className="button dialog-close" data-kind="icon" aria-label="Close">
            <X size={20} aria-hidden="true" />
          </Dialog.Close>
        </Dialog.Popup>
      </Dialog.Portal>
    </Dialog.Root>
  );
}
