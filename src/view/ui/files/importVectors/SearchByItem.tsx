/** Lets the user pick an imported item as the query, which needs no embedder. */

import { NO_EMBEDDING_MODEL_MESSAGE } from "../../../../data/datasets/embedQuery.ts";
import { type DatasetItem, findTextEmbedder, type ImportedDataset } from "../../../../model/protocol/dataset.ts";
import { createVectorQuery } from "../../../controllers/search/searchQueries.ts";
import { FieldError } from "../../shared/controls/Field.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { RowFinder } from "./RowFinder.tsx";

interface SearchByItemProps {
  readonly data: ImportedDataset;
  readonly focusRequests: number;
  /** Leaves out the introduction and the first rows, which otherwise show until there is a query. */
  readonly isCompact: boolean;
}

export default function SearchByItem({ data, focusRequests, isCompact }: SearchByItemProps) {
  const services = useServices();
  const isBare = useViewState(({ query }) => query.vector !== undefined) || isCompact;
  const hasTextField = findTextEmbedder(data) !== undefined;
  const problem = useViewState(({ query }) => query.problem);
  const choose = ({ id, drafts }: DatasetItem) => {
    const draft = drafts[0];
    if (draft !== undefined)
      services.store.getState().chooseQuery(createVectorQuery({ id, payload: draft.payload, values: draft.embedding }));
  };
  return (
    <div className="stack">
      <RowFinder
        data={data}
        label="Search by item"
        showsInitialRows={!isBare}
        focusRequests={focusRequests}
        onChoose={choose}
      />
      {problem === undefined || hasTextField ? null : <FieldError>{problem}</FieldError>}
      {isBare ? null : (
        <>
          <p className="note">Ask every replica for an item’s nearest neighbours, and see where the results differ.</p>
          {hasTextField ? null : <p className="note">{NO_EMBEDDING_MODEL_MESSAGE}</p>}
        </>
      )}
    </div>
  );
}
