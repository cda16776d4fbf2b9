/** Buttons with tooltips, including buttons bound to a registered user action. */

import { actionById } from "../actions/actions.ts";
import type { ActionId } from "../actions/actionTypes.ts";
import { formatShortcut, getActionName, performAction, whyActionUnavailable } from "../actions/performAction.ts";
import { useServices, useViewState } from "../hooks/appContext.ts";
import { ariaButtonProps } from "./ariaButtonProps.ts";
import { Button, type ButtonProps } from "./Button.tsx";
import { Tooltip } from "./Tooltip.tsx";

/** Returns an action, its current name, whether it is possible now and can be pressed, why the cluster lacks it, and its handler. */
export function useAction(id: ActionId) {
  const services = useServices();
  const action = actionById(id);
  const unavailable = useViewState((state) => whyActionUnavailable(action, state));
  const isAllowed = useViewState(action.isAllowed) && unavailable === undefined;
  // During a replay nobody knows yet what will be possible after it.
  const mayWait = useViewState((state) => action.isIntention === true && state.loadProgress !== undefined);
  const isEnabled = isAllowed || mayWait;
  const name = useViewState((state) => getActionName(action, state));
  return { action, name, isAllowed, isEnabled, unavailable, perform: () => void performAction(action, services) };
}

interface TooltipButtonProps extends Omit<ButtonProps, "className"> {
  readonly name: string;
  readonly tip?: string;
}

/** An icon button whose tooltip says what it does. */
export function TooltipButton({ name, tip = name, ...rest }: TooltipButtonProps) {
  return (
    <Tooltip text={tip}>
      <Button className="inverts" aria-label={name} {...rest} />
    </Tooltip>
  );
}

interface ActionButtonProps extends Omit<TooltipButtonProps, "name" | "tip"> {
  readonly id: ActionId;
  /** Overrides the action's name. */
  readonly name?: string;
}

/** A button that performs a registered action. Its tooltip includes the keyboard shortcut. */
export function ActionButton({ id, name, ...rest }: ActionButtonProps) {
  const { action, name: defaultName, isEnabled, unavailable, perform } = useAction(id);
  const label = name ?? defaultName;
  const tip = action.key === undefined ? label : `${label} (${formatShortcut(action.key)})`;
  return <TooltipButton name={label} tip={unavailable ?? tip} {...rest} {...ariaButtonProps(isEnabled, perform)} />;
}
