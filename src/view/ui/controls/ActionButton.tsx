/** Buttons with a tip, and those for actions of the page, which are also in menus and have keys. */
import { actionById } from "../actions.ts";
import { useServices, useView } from "../appContext.ts";
import { actionName, isOffered, keyLabel, performAction } from "../performAction.ts";
import { Button, type ButtonProps } from "./Button.tsx";
import { pressable } from "./pressable.ts";
import { Tip } from "./Tip.tsx";

/** The action `id` of the page, with its present name, and true in `isAllowed` while it has an effect. */
export function useAction(id: string) {
  const services = useServices();
  const action = actionById(id);
  const isAllowed = useView((state) => action?.isAllowed(state) === true && isOffered(action, state));
  const name = useView((state) => (action === undefined ? "" : actionName(action, state)));
  return { action, name, isAllowed, perform: () => void performAction(action, services) };
}

interface TipButtonProps extends Omit<ButtonProps, "className"> {
  readonly name: string;
  readonly tip?: string;
}

/** A button with an icon. Its tip says what the button does. */
export function TipButton({ name, tip = name, ...rest }: TipButtonProps) {
  return (
    <Tip text={tip}>
      <Button className="inverts" aria-label={name} {...rest} />
    </Tip>
  );
}

interface ActionButtonProps extends Omit<TipButtonProps, "name" | "tip"> {
  readonly id: string;
  /** Name of the button, if the name of the action does not fit its present effect. */
  readonly name?: string;
}

/** The button for an action of the page. Its tip also names the key of the action. */
export function ActionButton({ id, name, ...rest }: ActionButtonProps) {
  const { action, name: usual, isAllowed, perform } = useAction(id);
  const shown = name ?? usual;
  const tip = action?.key === undefined ? shown : `${shown} (${keyLabel(action.key)})`;
  return <TipButton name={shown} tip={tip} {...rest} {...pressable(isAllowed, perform)} />;
}
