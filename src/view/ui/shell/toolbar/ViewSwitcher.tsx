import { ChevronDown } from "lucide-react";
import type { ReactNode } from "react";
import { getViewName, VIEWS } from "../../../store/views.ts";
import { lazyPopup, PopupButton } from "../../shared/controls/PopupButton.tsx";
import { useViewState } from "../../shared/hooks/appContext.ts";

const ViewMenu = lazyPopup("The list of views", () => import("./ViewMenu.tsx"));

/** Opens the list of views and panels. Unless `isCompact` is set, its label names the current view. */
export function ViewSwitcher({ isCompact }: { readonly isCompact: boolean }): ReactNode {
  const name = useViewState(({ view }) => `View: ${VIEWS[getViewName(view)].label}`);
  return (
    <PopupButton className="bar-view" name={name} popupKind="menu" popup={ViewMenu}>
      {isCompact ? "View" : name}
      <ChevronDown size={16} aria-hidden="true" />
    </PopupButton>
  );
}
