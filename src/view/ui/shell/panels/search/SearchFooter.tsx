/** The bottom of the search panel, which opens the options and sends the query as a real request. */

import type { ReactNode } from "react";
import { displayName } from "../../../../names/shownNames.ts";
import { selectLessonProgress } from "../../../../store/lessons/lessonProgress.ts";
import { selectSearchingClient, selectSearchPage } from "../../../../store/search/searchPanel.ts";
import { isShardOverview } from "../../../../store/shards/shardSelection.ts";
import { Button } from "../../../shared/controls/Button.tsx";
import { LinkButton } from "../../../shared/controls/LinkButton.tsx";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { SendToPhonesButton } from "./SendToPhonesButton.tsx";

interface SearchFooterProps {
  readonly onSend: () => void;
}

export function SearchFooter({ onSend }: SearchFooterProps): ReactNode {
  const { store } = useServices();
  const query = useViewState((state) => state.query);
  const showsOptions = useViewState(selectSearchPage) === "options";
  const isOfShards = useViewState(isShardOverview);
  const client = useViewState(selectSearchingClient);
  const isTaught = useViewState((state) => selectLessonProgress(state) !== undefined);
  const isPresenting = useViewState((state) => state.isPresenting);
  if ((isTaught && isPresenting && !showsOptions) || (query.vector === undefined && !isOfShards)) return null;
  const canSend = (!isTaught || showsOptions || isOfShards) && query.vector !== undefined;
  return (
    <div className="search-footer row wrap justify-between border-above">
      <LinkButton
        isStandalone
        onPress={() => store.getState().showSearch({ page: showsOptions ? "results" : "options" })}
      >
        {showsOptions ? "Back to the results" : isOfShards ? "Options" : "Ranks and options"}
      </LinkButton>
      <SendToPhonesButton />
      {client === undefined || !canSend ? null : <Button onClick={onSend}>Send from {displayName(client)}</Button>}
    </div>
  );
}
