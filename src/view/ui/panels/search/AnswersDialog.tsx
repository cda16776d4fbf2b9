import { DEFAULT_WORKLOAD } from "../../../../model/protocol/config.ts";
import { similarityOf } from "../../../page/questions.ts";
import { useView } from "../../appContext.ts";
import { DialogFrame } from "../../controls/DialogFrame.tsx";
import { SearchControls } from "./SearchControls.tsx";
import { SearchResults } from "./SearchResults.tsx";
import "./search.css";

/** The answers of all replicas as wide as the page, for projectors, many replicas or many results. */
export default function AnswersDialog() {
  const comparison = useView((state) => state.comparison);
  const label = useView((state) => state.question.label);
  const shop = useView((state) => state.config?.workload ?? DEFAULT_WORKLOAD);
  return (
    <DialogFrame title={`Every replica’s answer: ${label}`} wide="gallery">
      <SearchControls wide />
      {comparison === undefined ? (
        <p className="rows quiet starts pad-y-2">Asking every replica …</p>
      ) : (
        <div className="search-afar scrolls">
          <SearchResults comparison={comparison} similarity={similarityOf(shop)} wide />
        </div>
      )}
    </DialogFrame>
  );
}
