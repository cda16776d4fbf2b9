/** The Search tab: runs one query on every replica and compares the results with the ground truth. */
import { X } from "lucide-react";
import { DEFAULT_WORKLOAD } from "../../../../../model/protocol/config.ts";
import { type DatasetName, isImportedDataset } from "../../../../../model/protocol/dataset.ts";
import { describeSimilarityMetric, getExampleQueries, setTextQuery } from "../../../../controllers/searchQueries.ts";
import { EMPTY_QUERY } from "../../../../store/uiState.ts";
import { IconButton } from "../../../shared/controls/IconButton.tsx";
import { LinkButton } from "../../../shared/controls/LinkButton.tsx";
import { lazyComponent } from "../../../shared/controls/lazyComponent.tsx";
import { useServices, useView } from "../../../shared/hooks/appContext.ts";
import { SearchField } from "../../../views/parts/search/SearchField.tsx";
import "./search.css";

const Answers = lazyComponent("The results table", () => import("./Answers.tsx"), {
  waiting: <p className="rows quiet starts pad-y-2">Querying all replicas…</p>,
});

const SearchAsClient = lazyComponent("The client search", () => import("./SearchAsClient.tsx"));

const HnswSearchPath = lazyComponent("The search path", () => import("./HnswSearchPath.tsx"));

function Suggestions({ dataset }: { readonly dataset: DatasetName }) {
  const services = useServices();
  return (
    <div className="rows quiet starts pad-y-2">
      <p>Send the same query to every replica and see where the results differ. Try</p>
      <ul className="rows">
        {getExampleQueries(dataset).map((text) => (
          <li key={text}>
            <LinkButton onPress={() => setTextQuery(services, text)}>{text}</LinkButton>
          </li>
        ))}
      </ul>
    </div>
  );
}

export function SearchPanel() {
  const shop = useView((state) => state.config?.workload ?? DEFAULT_WORKLOAD);
  const { dataset } = shop;
  const comparison = useView((state) => state.comparison);
  const isApproximate = useView(({ config }) => config?.cluster.searchIndex !== undefined);
  const ask = useView((state) => state.ask);
  const question = useView((state) => state.question);
  const shown = useView((state) => (state.comparison === undefined ? state.question : state.answeredQuestion));
  const wanted = useView((state) => state.searchFocus);
  return (
    <>
      <SearchField className="search-form" wanted={wanted} />
      {shown.text !== "" || shown.vector === undefined ? null : (
        <p className="pad-y-1 apart strong row gap-0">
          <span>{shown.label}</span>
          <IconButton name="Try another search" Icon={X} onClick={() => ask(EMPTY_QUERY)} />
        </p>
      )}
      {question.vector === undefined && question.problem === undefined && !isImportedDataset(dataset) ? (
        <Suggestions dataset={dataset} />
      ) : null}
      {question.vector !== undefined && comparison === undefined && question.problem === undefined ? (
        <p className="rows quiet starts pad-y-2">Querying all replicas…</p>
      ) : null}
      {comparison === undefined ? null : (
        <div className="rows gap-4 one-column">
          <div className="part">
            <Answers comparison={comparison} similarity={describeSimilarityMetric(shop)} />
          </div>
          {question.vector === undefined ? null : <SearchAsClient vector={question.vector} />}
          {isApproximate ? <HnswSearchPath comparison={comparison} /> : null}
        </div>
      )}
    </>
  );
}
