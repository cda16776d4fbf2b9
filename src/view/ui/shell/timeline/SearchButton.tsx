import { openSearch } from "../../../controllers/search/search.ts";
import { isSearchOpen } from "../../../store/search/searchPanel.ts";
import { TooltipButton, useAction } from "../../shared/controls/ActionButton.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";

/** Toggles the search panel. */
export function SearchButton() {
  const services = useServices();
  const isOpen = useViewState(isSearchOpen);
  const { name } = useAction("search");
  const press = () => {
    if (isOpen) services.store.getState().closePanel();
    else void openSearch(services);
  };
  return (
    <TooltipButton name={name} tip={`${name} (/)`} aria-expanded={isOpen} aria-controls="side" onClick={press}>
      Search
    </TooltipButton>
  );
}
