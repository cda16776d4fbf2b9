/** Says how a typed query is matched with imported items. */
import type { ReactNode } from "react";
import { EMBEDDERS } from "../../../../../data/texts/textEmbedder.ts";
import { findTextEmbedder, isImportedDataset } from "../../../../../model/protocol/dataset.ts";
import { selectDataset } from "../../../../controllers/searchQueries.ts";
import type { ViewState } from "../../../../store/viewStore.ts";
import { LinkButton } from "../../../shared/controls/LinkButton.tsx";
import { useView } from "../../../shared/hooks/appContext.ts";

function describeModel({ query, search }: ViewState): string {
  const { label } = EMBEDDERS.minilm;
  if (search.pendingText !== undefined) return `Waiting for ${label}…`;
  if (query.vector === undefined && query.problem === undefined && query.label !== "")
    return `Press Enter in the field to embed this query with ${label}.`;
  return `Matches meaning in English (${label}).`;
}

export function EmbedderNote(): ReactNode {
  const dataset = useView(selectDataset);
  const model = useView(describeModel);
  const openDialog = useView((state) => state.openDialog);
  const embedder = findTextEmbedder(dataset);
  if (embedder === undefined || !isImportedDataset(dataset)) return null;
  if (embedder === "minilm") return <p className="search-embedder note">{model}</p>;
  return (
    <p className="search-embedder note">
      Matches words.{" "}
      <LinkButton onPress={() => openDialog({ kind: "load", request: { textsOf: dataset } })}>
        Search by meaning…
      </LinkButton>
    </p>
  );
}
