import type { ReactNode } from "react";
import { PANEL_ACTION_IDS } from "../../shared/actions/viewActions.ts";
import type { PopupProps } from "../../shared/controls/PopupButton.tsx";
import { ActionItems, PopupMenu } from "../../shared/controls/PopupMenu.tsx";

/** The menu behind a panel's title, which switches to another panel. */
export default function PanelMenu(props: PopupProps): ReactNode {
  return (
    <PopupMenu {...props} align="start">
      <ActionItems ids={PANEL_ACTION_IDS} />
    </PopupMenu>
  );
}
