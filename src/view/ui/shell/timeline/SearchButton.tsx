import { openSearch } from "../../../controllers/search.ts";
import { isSearchOpen } from "../../../store/search/searchPanel.ts";
import { TooltipButton } from "../../shared/controls/ActionButton.tsx";
import { useServices, useView } from "../../shared/hooks/appContext.ts";

/** Toggles the search panel. */
export function SearchButton() {
  const services = useServices();
  const isOpen = useView(isSearchOpen);
  const press = () => {
    if (isOpen) services.store.getState().closePanel();
    else void openSearch(services);
  };
  return (
    <TooltipButton
      name="Search products"
      tip="Search products (/)"
      aria-expanded={isOpen}
      aria-controls="side"
      onClick={press}
    >
      Search
    </TooltipButton>
  );
}
