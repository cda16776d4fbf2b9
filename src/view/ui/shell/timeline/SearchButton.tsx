import { isImportedDataset } from "../../../../model/protocol/dataset.ts";
import { openSearch } from "../../../controllers/search/search.ts";
import { selectDataset } from "../../../controllers/search/searchQueries.ts";
import { isSearchOpen } from "../../../store/search/searchPanel.ts";
import { TooltipButton } from "../../shared/controls/ActionButton.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";

/** Toggles the search panel. */
export function SearchButton() {
  const services = useServices();
  const isOpen = useViewState(isSearchOpen);
  const name = isImportedDataset(useViewState(selectDataset)) ? "Search items" : "Search products";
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
