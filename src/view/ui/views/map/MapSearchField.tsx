/** The search field of the maps and of the side-by-side view. It gives way to the search panel's field. */
import type { ComponentProps, ReactNode } from "react";
import { hasPanelField, isSearchOpen } from "../../../store/search/searchPanel.ts";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { SearchField } from "../parts/search/SearchField.tsx";

interface MapSearchFieldProps extends ComponentProps<typeof SearchField> {
  readonly className: string;
}

export function MapSearchField({ className, ...field }: MapSearchFieldProps): ReactNode {
  const { store } = useServices();
  if (useViewState(hasPanelField)) return null;
  // A new query would turn a result's page into the results, whose field would replace this one in mid-word.
  const closeResultPage = (): void => {
    if (isSearchOpen(store.getState())) store.getState().closePanel();
  };
  return (
    <div className={className} onChange={closeResultPage}>
      <SearchField {...field} />
    </div>
  );
}
