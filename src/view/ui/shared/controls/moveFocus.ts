import type { KeyboardEvent } from "react";

/** Moves the focus in a row of buttons by arrow keys, Home and End. In a toolbar, the toolbar itself does this. */
export function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  if (event.currentTarget.parentElement?.closest("[role=toolbar]") != null) return;
  const buttons = [...event.currentTarget.querySelectorAll<HTMLButtonElement>("button:not(:disabled)")];
  const index = buttons.findIndex((button) => button.matches(":focus"));
  const goals: Readonly<Record<string, number>> = {
    ArrowLeft: index - 1,
    ArrowRight: index + 1,
    Home: 0,
    End: buttons.length - 1,
  };
  const goal = goals[event.key];
  if (goal === undefined || index < 0) return;
  event.preventDefault();
  event.stopPropagation();
  buttons[(goal + buttons.length) % buttons.length]?.focus();
}
