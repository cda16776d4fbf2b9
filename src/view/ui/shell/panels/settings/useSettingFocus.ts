import { type RefObject, useEffect, useRef } from "react";
import { useServices, useView } from "../../../shared/hooks/appContext.ts";

/** Returns a ref for the settings panel, and focuses the field or section that the command palette asks for. */
export function useSettingFocus(): RefObject<HTMLDivElement | null> {
  const { store } = useServices();
  const wanted = useView((state) => state.settingToFocus?.toLowerCase());
  const panel = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (wanted === undefined) return;
    store.setState({ settingToFocus: undefined });
    const labels = [...(panel.current?.querySelectorAll<HTMLElement>("label, h3") ?? [])];
    const label = labels.find(({ textContent }) => textContent.toLowerCase() === wanted);
    if (label === undefined || label.closest("fieldset[disabled]")) return;
    label.closest("details")?.setAttribute("open", "");
    const control = label instanceof HTMLLabelElement ? label.control : null;
    if (control === null) label.tabIndex = -1;
    (control ?? label).focus({ preventScroll: true });
    if (control instanceof HTMLInputElement) control.select();
    label.scrollIntoView({ block: control === null ? "start" : "center" });
  }, [store, wanted]);
  return panel;
}
