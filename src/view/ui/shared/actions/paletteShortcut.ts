/** Ctrl/Cmd+K. Unlike the other shortcuts, it also works in text fields, menus and presentations. */

import { useEffect } from "react";
import type { OpenDialog } from "../../../store/layout/dialogs.ts";
import type { AppServices } from "../hooks/appContext.ts";
import { actionById } from "./actions.ts";
import { toShortcutKey } from "./keyboard.ts";
import { performAction } from "./performAction.ts";
import { bufferKey, startTypeAhead, takeBufferedTyping } from "./typeAheadBuffer.ts";

/** The palette replaces only these dialogs, because the others may hold unfinished work. */
const REPLACEABLE_DIALOGS: readonly OpenDialog["kind"][] = [
  "keys",
  "about",
  "glossary",
  "lessons",
  "verdicts",
  "databases",
];

function canOpenOver(dialog: OpenDialog | undefined): boolean {
  // A view may have a dialog of its own, such as the drill's form.
  return dialog === undefined ? document.querySelector(".dialog") === null : REPLACEABLE_DIALOGS.includes(dialog.kind);
}

export function usePaletteShortcut(services: AppServices): void {
  useEffect(() => {
    const { store } = services;
    const action = actionById("palette");
    const onKey = (event: KeyboardEvent) => {
      const { dialog, overlays, closeDialog } = store.getState();
      if (dialog?.kind === "palette") bufferKey(event);
      if (!(event.ctrlKey || event.metaKey) || toShortcutKey(event) !== action.key) return;
      event.preventDefault();
      if (event.repeat) return;
      if (dialog?.kind === "palette") closeDialog();
      else if (canOpenOver(dialog)) {
        for (const close of overlays) close();
        void performAction(action, services);
      }
    };
    // Keep what the user types while the palette is loading.
    const unsubscribe = store.subscribe((current, previous) => {
      if (current.dialog === previous.dialog) return;
      if (current.dialog?.kind === "palette") startTypeAhead();
      else if (previous.dialog?.kind === "palette") takeBufferedTyping();
    });
    window.addEventListener("keydown", onKey, true);
    return () => {
      unsubscribe();
      window.removeEventListener("keydown", onKey, true);
    };
  }, [services]);
}
