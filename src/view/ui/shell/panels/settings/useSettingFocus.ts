import { type RefObject, useEffect, useRef } from "react";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { useOpenSections } from "./useOpenSections.ts";

/** Returns a ref for the settings panel. Unfolds and focuses the field or section that the command palette asks for. */
export function useSettingFocus(): RefObject<HTMLDivElement | null> {
  const { store } = useServices();
  const setting = useViewState((state) => state.settingToFocus?.toLowerCase());
  const [openSections, setOpenSections] = useOpenSections();
  const panel = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (setting === undefined) return;
    const labels = [...(panel.current?.querySelectorAll<HTMLElement>("label, .settings-title") ?? [])];
    const label = labels.find(({ textContent }) => textContent.toLowerCase() === setting);
    const title = label?.closest("section")?.getAttribute("data-section");
    if (title && !openSections[title]) {
      // A hidden field cannot take the focus. This effect runs again once the section is open.
      setOpenSections({ [title]: true });
      return;
    }
    store.getState().settingFocused();
    if (label === undefined || label.closest("fieldset[disabled]")) return;
    const isField = label instanceof HTMLLabelElement;
    const control = isField ? label.control : label.closest("button");
    control?.focus({ preventScroll: true });
    if (control instanceof HTMLInputElement) control.select();
    control?.scrollIntoView({ block: isField ? "center" : "start" });
  }, [store, setting, openSections, setOpenSections]);
  return panel;
}
