/** The search field of the side panel, of a shop's window and of the map. */
import { Search } from "lucide-react";
import { type FormEvent, useEffect, useRef } from "react";
import { isLoaded } from "../../../../model/protocol/dataset.ts";
import { shownDataset } from "../../../page/questions.ts";
import { useView } from "../../appContext.ts";
import { FieldProblem } from "../../controls/Field.tsx";
import { part } from "../../controls/part.tsx";
import { useSearchFocus } from "../../controls/useSearchFocus.ts";
import { useTypedQuestion } from "./useTypedQuestion.ts";

const OwnQuestion = part("The search in your own vectors", () => import("../../load/OwnQuestion.tsx"));

/** The spoken names of the form and of its field, and the text in the empty field. */
interface FieldNames {
  readonly form: string;
  readonly field: string;
  readonly placeholder: string | undefined;
}

const OF_PRODUCTS: FieldNames = { form: "Search", field: "Search products in words", placeholder: "Search in words" };
const OF_COLOURS: FieldNames = { form: "Search", field: "Search for a colour", placeholder: "A colour: name or #hex" };

const PROBLEM = "search-problem";

interface SearchFieldProps {
  readonly className?: string;
  /** Number of times that a person has asked for this field. It takes the focus whenever the number changes. */
  readonly wanted?: number;
  /** True where each search is a command, so that a pause in typing must not send one. */
  readonly needsEnter?: boolean;
  /** True when a question without words stands in the field, as "similar to Larch trail shoe". */
  readonly showsLabel?: boolean;
  /** Id of the element that says why a question cannot be asked. Without it, the field says that below itself. */
  readonly describedBy?: string;
  readonly names?: FieldNames;
}

function WordField({
  className = "",
  wanted = 0,
  needsEnter = false,
  showsLabel,
  describedBy,
  names,
}: SearchFieldProps) {
  const isColour = useView(shownDataset) === "colours";
  const { text: words, label, problem, isUsual } = useView((state) => state.question);
  const [typed, type] = useTypedQuestion(needsEnter);
  const text = typed ?? (showsLabel === true && words === "" ? label : words);
  const { form, field, placeholder } = names ?? (isColour ? OF_COLOURS : OF_PRODUCTS);
  const input = useRef<HTMLInputElement>(null);
  const isExample = isUsual === true && typed === undefined;
  // The example may come after the focus. New words replace it then too.
  useEffect(() => {
    if (isExample && input.current === document.activeElement) input.current?.select();
  }, [isExample]);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    type({ text, isSent: true });
  };
  return (
    <form
      ref={useSearchFocus(wanted, type)}
      className={`${className} rows one-column`}
      aria-label={form}
      onSubmit={submit}
    >
      <div className="ringed row box pad-x-3">
        <Search className="fixed" size="1em" aria-hidden="true" />
        <input
          ref={input}
          className="bare grow narrow target"
          type="text"
          enterKeyHint="search"
          autoComplete="off"
          spellCheck={false}
          aria-label={field}
          aria-invalid={problem !== undefined}
          aria-describedby={describedBy ?? (problem === undefined ? undefined : PROBLEM)}
          placeholder={placeholder}
          value={text}
          onFocus={({ target }) => (showsLabel === true ? target.select() : undefined)}
          onChange={({ target }) => type({ text: target.value, isSent: false })}
        />
        {isColour ? (
          <input
            className="box"
            type="color"
            aria-label="Pick a colour"
            value={/^#[0-9a-f]{6}$/i.test(text) ? text : "#ff6347"}
            onChange={({ target }) => type({ text: target.value, isSent: true })}
          />
        ) : null}
      </div>
      {problem === undefined || describedBy !== undefined ? null : <FieldProblem id={PROBLEM}>{problem}</FieldProblem>}
    </form>
  );
}

/** The field for the present question: words, a colour, or one of a person's own vectors. */
export function SearchField(props: SearchFieldProps) {
  const dataset = useView(shownDataset);
  return isLoaded(dataset) ? <OwnQuestion data={dataset} wanted={props.wanted ?? 0} /> : <WordField {...props} />;
}
