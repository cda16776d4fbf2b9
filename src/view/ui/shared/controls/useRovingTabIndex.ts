import { type RefObject, useEffect } from "react";

function getEnabledButtons(bar: HTMLElement): readonly HTMLButtonElement[] {
  return [...bar.querySelectorAll("button")].filter((button) => !button.disabled);
}

/** Lets the Tab key reach one button of a toolbar: `preferred`, or else the last one that had the focus, or the first. */
function setTabStop(bar: HTMLElement, preferred?: Element | null): void {
  const buttons = getEnabledButtons(bar);
  const tabStop =
    buttons.find((button) => button === preferred) ??
    buttons.find((button) => button.dataset.stop !== undefined) ??
    buttons[0];
  for (const button of buttons) {
    const stop = button === tabStop ? 0 : -1;
    if (button.tabIndex !== stop) button.tabIndex = stop;
    if (button === tabStop) button.dataset.stop = "";
    else delete button.dataset.stop;
  }
}

/** Makes a toolbar a single tab stop. The toolbar's own key handler moves the focus between its buttons. */
export function useRovingTabIndex(ref: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const bar = ref.current;
    if (bar === null) return undefined;
    const onFocus = ({ target }: FocusEvent) => setTabStop(bar, target instanceof Element ? target : null);
    const observer = new MutationObserver(() => setTabStop(bar));
    setTabStop(bar);
    bar.addEventListener("focusin", onFocus);
    observer.observe(bar, { childList: true, subtree: true, attributeFilter: ["disabled", "tabindex"] });
    return () => {
      observer.disconnect();
      bar.removeEventListener("focusin", onFocus);
    };
  }, [ref]);
}
