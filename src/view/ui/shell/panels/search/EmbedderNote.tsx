/** Says how a typed query is matched with imported items. */
import type { ReactNode } from "react";
import { shareKeywords } from "../../../../../data/embeddings/wordEmbedder.ts";
import { EMBEDDERS } from "../../../../../data/texts/textEmbedder.ts";
import { describeUnreadableTexts } from "../../../../../data/texts/unreadableTexts.ts";
import { findTextEmbedder, isImportedDataset } from "../../../../../model/protocol/dataset.ts";
import { selectDataset } from "../../../../controllers/search/searchQueries.ts";
import { buildSearchTable } from "../../../../store/search/searchTable.ts";
import type { ViewState } from "../../../../store/viewStore.ts";
import { LinkButton } from "../../../shared/controls/LinkButton.tsx";
import { useViewState } from "../../../shared/hooks/appContext.ts";

function describeModel({ query, search }: ViewState): string {
  const { label } = EMBEDDERS.minilm;
  if (search.pendingText !== undefined) return `Waiting for ${label}…`;
  if (query.vector === undefined && query.problem === undefined && query.label !== "")
    return `Press Enter in the field to embed this query with ${label}.`;
  if (describeUnreadableTexts([query.text]))
    return `${label} cannot read this query’s script, so the scores mean little.`;
  return `Matches meaning in English (${label}).`;
}

/** A vector search returns its nearest items even if they have nothing in common with the query. */
function WordMatch(): ReactNode {
  const comparison = useViewState((state) => state.comparison);
  const query = useViewState((state) => state.answeredQuery.text);
  const rows = comparison === undefined || query.trim() === "" ? [] : buildSearchTable(comparison).rows;
  const texts = rows.flatMap(({ item: { payload } }) => (payload.kind === "row" ? payload.text : []));
  const isUnrelated = rows.length > 0 && !shareKeywords(query, texts);
  return isUnrelated ? <b className="text-main">No result has your keywords.</b> : "Matches words.";
}

export function EmbedderNote(): ReactNode {
  const dataset = useViewState(selectDataset);
  const model = useViewState(describeModel);
  const openDialog = useViewState((state) => state.openDialog);
  const embedder = findTextEmbedder(dataset);
  if (embedder === undefined || !isImportedDataset(dataset)) return null;
  if (embedder === "minilm") return <p className="search-embedder note">{model}</p>;
  return (
    <p className="search-embedder note">
      <WordMatch />{" "}
      <LinkButton onPress={() => openDialog({ kind: "load", request: { textsOf: dataset } })}>
        Search by meaning…
      </LinkButton>
    </p>
  );
}
