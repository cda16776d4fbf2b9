import type { ReactNode } from "react";
import { useAction } from "../../shared/controls/ActionButton.tsx";
import { Button } from "../../shared/controls/Button.tsx";

/** An embedded page has no fault buttons, so this one appears, but only during a partition. */
export function HealButton(): ReactNode {
  const { isAllowed, perform } = useAction("heal");
  return isAllowed ? <Button onClick={perform}>Heal</Button> : null;
}
