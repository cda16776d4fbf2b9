import { Search, X } from "lucide-react";
import type { FormEvent } from "react";
import { DEFAULT_WORKLOAD } from "../../../../model/protocol/config.ts";
import { type DatasetName, isLoaded } from "../../../../model/protocol/dataset.ts";
import { similarityOf, suggestionsFor } from "../../../page/questions.ts";
import { NO_QUESTION } from "../../../store/interfaceState.ts";
import { useView } from "../../appContext.ts";
import { FieldProblem } from "../../controls/Field.tsx";
import { part } from "../../controls/part.tsx";
import { useSearchFocus } from "../../controls/useSearchFocus.ts";
import { useTypedQuestion } from "./useTypedQuestion.ts";
import "./search.css";

const OwnQuestion = part("The search in your own vectors", () => import("../../load/OwnQuestion.tsx"));

const Answers = part("The table of answers", () => import("./Answers.tsx"), {
  waiting: <p className="rows quiet starts pad-y-2">Asking every replica …</p>,
});

const AskAsClient = part("The search as a client", () => import("./AskAsClient.tsx"));

const SearchWay = part("The way through the index", () => import("./SearchWay.tsx"));

function Suggestions({ dataset, onAsk }: { readonly dataset: DatasetName; readonly onAsk: (text: string) => void }) {
  return (
    <div className="rows quiet starts pad-y-2">
      <p>Ask all replicas the same question, and see where their answers differ. Try</p>
      <ul className="rows">
        {suggestionsFor(dataset).map((text) => (
          <li key={text}>
            <button type="button" className="link-button" onClick={() => onAsk(text)}>
              {text}
            </button>
          </li>
        ))}
      </ul>
    </div>
  );
}

interface QueryFieldProps {
  readonly dataset: DatasetName;
  readonly text: string;
  readonly problem: string | undefined;
  readonly onText: (text: string) => void;
  readonly onAsk: (text: string) => void;
}

/** The field for a search in words, or for a colour. */
export function QueryField({ dataset, text, problem, onText, onAsk }: QueryFieldProps) {
  const form = useSearchFocus<HTMLFormElement>();
  const submit = (event: FormEvent) => {
    event.preventDefault();
    onAsk(text);
  };
  return (
    <form ref={form} className="search-form rows one-column" aria-label="Search" onSubmit={submit}>
      <div className="target ringed row box pad-x-3">
        <Search size={16} aria-hidden="true" />
        <input
          className="bare grow narrow"
          type="text"
          enterKeyHint="search"
          autoComplete="off"
          spellCheck={false}
          aria-label={dataset === "colours" ? "Search for a colour" : "Search products in words"}
          aria-invalid={problem !== undefined}
          aria-describedby={problem === undefined ? undefined : "search-problem"}
          placeholder={dataset === "colours" ? "A colour: name or #hex" : "Search in words"}
          value={text}
          onChange={({ target }) => onText(target.value)}
        />
        {dataset === "colours" ? (
          <input
            className="box"
            type="color"
            aria-label="Pick a colour"
            value={/^#[0-9a-f]{6}$/i.test(text) ? text : "#ff6347"}
            onChange={({ target }) => onAsk(target.value)}
          />
        ) : null}
      </div>
      {problem === undefined ? null : <FieldProblem id="search-problem">{problem}</FieldProblem>}
    </form>
  );
}

export function SearchPanel() {
  const shop = useView((state) => state.config?.workload ?? DEFAULT_WORKLOAD);
  const { dataset } = shop;
  const comparison = useView((state) => state.comparison);
  const isApproximate = useView(({ config }) => config?.cluster.searchIndex !== undefined);
  const ask = useView((state) => state.ask);
  const { question, text, type, askNow } = useTypedQuestion(shop);
  return (
    <>
      {isLoaded(dataset) ? (
        <OwnQuestion data={dataset} />
      ) : (
        <QueryField dataset={dataset} text={text} problem={question.problem} onText={type} onAsk={askNow} />
      )}
      {question.text !== "" || question.vector === undefined ? null : (
        <p className="pad-y-1 apart strong row gap-0">
          <span>{question.label}</span>
          <button
            type="button"
            className="button"
            data-kind="icon"
            aria-label="Ask something else"
            onClick={() => ask(NO_QUESTION)}
          >
            <X size={16} aria-hidden="true" />
          </button>
        </p>
      )}
      {question.vector === undefined && question.problem === undefined && !isLoaded(dataset) ? (
        <Suggestions dataset={dataset} onAsk={askNow} />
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
