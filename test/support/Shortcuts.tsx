import { useKeyboardShortcuts } from "../../src/view/ui/shared/actions/keyboard.ts";
import { useServices } from "../../src/view/ui/shared/hooks/appContext.ts";

/** Installs the page's shortcuts beside a rendered part. */
export function Shortcuts() {
  useKeyboardShortcuts(useServices());
  return null;
}
