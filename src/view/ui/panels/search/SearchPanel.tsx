import { X } from "lucide-react";
import { DEFAULT_WORKLOAD } from "../../../../model/protocol/config.ts";
import { type DatasetName, isLoaded } from "../../../../model/protocol/dataset.ts";
import { askWords, similarityOf, suggestionsFor } from "../../../page/questions.ts";
import { NO_QUESTION } from "../../../store/interfaceState.ts";
import { useServices, useView } from "../../appContext.ts";
import { IconButton } from "../../controls/IconButton.tsx";
import { LinkButton } from "../../controls/LinkButton.tsx";
import { part } from "../../controls/part.tsx";
import { SearchField } from "./SearchField.tsx";
import "./search.css";

const Answers = part("The table of answers", () => import("./Answers.tsx"), {
  waiting: <p className="rows quiet starts pad-y-2">Asking every replica …</p>,
});

const AskAsClient = part("The search as a client", () => import("./AskAsClient.tsx"));

const SearchWay = part("The way through the index", () => import("./SearchWay.tsx"));

function Suggestions({ dataset }: { readonly dataset: DatasetName }) {
  const services = useServices();
  return (
    <div className="rows quiet starts pad-y-2">
      <p>Ask all replicas the same question, and see where their answers differ. Try</p>
      <ul className="rows">
        {suggestionsFor(dataset).map((text) => (
          <li key={text}>
            <LinkButton onPress={() => askWords(services, text)}>{text}</LinkButton>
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
  const wanted = useView((state) => state.searchFocus);
  return (
    <>
      <SearchField className="search-form" wanted={wanted} />
      {question.text !== "" || question.vector === undefined ? null : (
        <p className="pad-y-1 apart strong row gap-0">
          <span>{question.label}</span>
          <IconButton name="Ask something else" Icon={X} onClick={() => ask(NO_QUESTION)} />
        </p>
      )}
      {question.vector === undefined && question.problem === undefined && !isLoaded(dataset) ? (
        <Suggestions dataset={dataset} />
      ) : null}
      {question.vector !== undefined && comparison === undefined && question.problem === undefined ? (
        <p className="rows quiet starts pad-y-2">Asking every replica …</p>
      ) : null}
      {comparison === undefined ? null : (
        <div className="rows gap-4 one-column">
          <div className="part">
            <Answers comparison={comparison} similarity={similarityOf(shop)} />
          </div>
          {question.vector === undefined ? null : <AskAsClient vector={question.vector} />}
          {isApproximate ? <SearchWay comparison={comparison} /> : null}
        </div>
      )}
    </>
  );
}
