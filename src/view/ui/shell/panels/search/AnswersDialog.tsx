/** Shows every replica's search results in a full-width dialog, for projectors and large tables. */
import { DEFAULT_WORKLOAD } from "../../../../../model/protocol/config.ts";
import { describeSimilarityMetric } from "../../../../controllers/searchQueries.ts";
import { DialogFrame } from "../../../shared/controls/DialogFrame.tsx";
import { useView } from "../../../shared/hooks/appContext.ts";
import { SearchControls } from "./SearchControls.tsx";
import { SearchResults } from "./SearchResults.tsx";
import "./search.css";

export default function AnswersDialog() {
  const comparison = useView((state) => state.comparison);
  const label = useView((state) => (state.comparison === undefined ? state.question : state.answeredQuestion).label);
  const shop = useView((state) => state.config?.workload ?? DEFAULT_WORKLOAD);
  return (
    <DialogFrame title={`Results from every replica: ${label}`} wide="gallery">
      <SearchControls wide />
      {comparison === undefined ? (
        <p className="rows quiet starts pad-y-2">Querying all replicas…</p>
      ) : (
        <div className="search-afar scrolls">
          <SearchResults comparison={comparison} similarity={describeSimilarityMetric(shop)} wide />
        </div>
      )}
    </DialogFrame>
  );
}
