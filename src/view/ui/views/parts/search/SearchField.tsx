/** The search field shared by the search panel and the embedding map. */

import { Search } from "lucide-react";
import { type FormEvent, type Ref, useEffect, useImperativeHandle, useRef } from "react";
import { isImportedDataset } from "../../../../../model/protocol/dataset.ts";
import { setTextQuery } from "../../../../controllers/search/search.ts";
import { isSearchedByItem, selectDataset } from "../../../../controllers/search/searchQueries.ts";
import { selectItemNoun } from "../../../../store/itemNoun.ts";
import { FieldError } from "../../../shared/controls/Field.tsx";
import { lazyComponent } from "../../../shared/controls/lazyComponent.tsx";
import { useSearchFocus } from "../../../shared/controls/useSearchFocus.ts";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { useDebouncedQuery } from "./useDebouncedQuery.ts";

export const SearchByItem = lazyComponent(
  "The search for imported vectors",
  () => import("../../../files/importVectors/SearchByItem.tsx"),
);

/** Accessible names for the form and its input, and the placeholder. */
interface FieldNames {
  readonly form: string;
  readonly field: string;
  readonly placeholder: string | undefined;
}

const COLOUR_LABELS: FieldNames = {
  form: "Search",
  field: "Search for a colour",
  placeholder: "Colour name or #hex",
};

const ERROR_ELEMENT_ID = "search-problem";

/** A generous average for product names. */
const LETTER_WIDTH_EM = 0.52;

/** The font size at which `label` fits the width of the nearest CSS container. */
function fitFontSize(label: string): string {
  return `clamp(var(--text-1), ${100 / (LETTER_WIDTH_EM * label.length)}cqi, 1em)`;
}

export interface SearchFieldHandle {
  /**
   * Makes the typed text the query, without waiting for a pause in the typing. Resolves to false if the user changed the
   * text or the run, or closed the field, while the text was being embedded.
   */
  readonly flush: () => Promise<boolean>;
}

interface SearchFieldProps {
  readonly ref?: Ref<SearchFieldHandle>;
  readonly id?: string;
  /** A counter of focus requests. The field takes focus whenever it changes. */
  readonly focusRequests?: number;
  /** Shows the label of a query that has no text, such as "similar to Larch trail shoe". */
  readonly showsLabel?: boolean;
  /** Id of the element that shows query errors. If omitted, they appear below the field. */
  readonly describedBy?: string;
  readonly names?: FieldNames;
}

function TextQueryField({ ref, id, focusRequests = 0, showsLabel, describedBy, names }: SearchFieldProps) {
  const services = useServices();
  const dataset = useViewState(selectDataset);
  const noun = useViewState(selectItemNoun);
  const isColour = dataset === "colours";
  const query = useViewState((state) => state.query);
  const { text: queryText, label, problem } = query;
  const [typed, type] = useDebouncedQuery();
  const text = typed ?? (showsLabel === true && queryText === "" ? label : queryText);
  const isLabel = typed === undefined && text !== queryText;
  const flush = async (): Promise<boolean> => {
    if (typed === undefined) return true;
    const { runId } = services.store.getState();
    await setTextQuery(services, typed);
    const state = services.store.getState();
    return state.query.text === typed && state.runId === runId && input.current !== null;
  };
  useImperativeHandle(ref, () => ({ flush }));
  const textLabels = { form: "Search", field: `Search ${noun.plural}`, placeholder: "Search by text" };
  const { form, field, placeholder } = names ?? (isColour ? COLOUR_LABELS : textLabels);
  const input = useRef<HTMLInputElement>(null);
  const isExample = query.isExample === true && typed === undefined;
  // The example query may arrive after the field has focus. Select it, so that typing replaces it.
  useEffect(() => {
    if (isExample && input.current === document.activeElement) input.current?.select();
  }, [isExample]);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    // The label of a search for similar items is not a query text.
    if (isLabel) services.store.getState().chooseQuery({ ...query });
    else type({ text, isSubmitted: true });
  };
  return (
    <form
      id={id}
      ref={useSearchFocus(focusRequests, type)}
      className="stack one-column"
      aria-label={form}
      onSubmit={submit}
    >
      <div className="focus-ring row box pad-x-3">
        <Search className="flex-none" size="1em" aria-hidden="true" />
        <input
          ref={input}
          className="unstyled grow min-w-0 tap-target"
          style={isLabel ? { fontSize: fitFontSize(label) } : undefined}
          type="text"
          enterKeyHint="search"
          autoComplete="off"
          spellCheck={false}
          aria-label={field}
          aria-invalid={problem !== undefined}
          aria-describedby={describedBy ?? (problem === undefined ? undefined : ERROR_ELEMENT_ID)}
          placeholder={placeholder}
          value={text}
          onFocus={({ target }) => (showsLabel === true ? target.select() : undefined)}
          // The next click may replace the field before the pause in typing has passed.
          onBlur={() => (typed === queryText ? undefined : void flush())}
          onChange={({ target }) => type({ text: target.value, isSubmitted: false })}
        />
        {isColour ? (
          <input
            className="box"
            type="color"
            aria-label="Pick a colour"
            value={/^#[0-9a-f]{6}$/i.test(text) ? text : "#ff6347"}
            onChange={({ target }) => type({ text: target.value, isSubmitted: true })}
          />
        ) : null}
      </div>
      {problem === undefined || describedBy !== undefined ? null : (
        <FieldError id={ERROR_ELEMENT_ID}>{problem}</FieldError>
      )}
    </form>
  );
}

/** Accepts text or a colour, or an item if the embedder of imported vectors is unknown. */
export function SearchField(props: SearchFieldProps) {
  const dataset = useViewState(selectDataset);
  return useViewState(isSearchedByItem) && isImportedDataset(dataset) ? (
    <SearchByItem data={dataset} focusRequests={props.focusRequests ?? 0} isCompact={props.names !== undefined} />
  ) : (
    <TextQueryField {...props} />
  );
}
