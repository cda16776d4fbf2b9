import { useRef, useState } from "react";
import { plural } from "../../../../base/formatText.ts";
import { DialogFrame } from "../../shared/controls/DialogFrame.tsx";
import { InputField } from "../../shared/controls/InputField.tsx";
import { useServices } from "../../shared/hooks/appContext.ts";
import { DefinitionList } from "../../teaching/catalog/DefinitionList.tsx";
import { rankMatches } from "../../teaching/glossary/rankMatches.ts";
import { GLOSSARY_ROWS, SEARCH_ADVICE } from "../../teaching/glossary/searchGlossary.ts";

/** Lists the glossary alphabetically, or by relevance while the user is searching it. */
export function GlossaryDialog({ initialTerm }: { readonly initialTerm: string | undefined }) {
  const { store } = useServices();
  const [query, setQuery] = useState(initialTerm ?? "");
  const list = useRef<HTMLElement>(null);
  const matches = rankMatches(GLOSSARY_ROWS, query);
  return (
    <DialogFrame
      title="Glossary"
      wide
      focus={initialTerm === undefined ? undefined : list}
      // A lesson that is opening takes the focus itself.
      returnsFocus={() => store.getState().loadingScenario === undefined}
    >
      <InputField label="Find a term" inputMode="search" value={query} onText={setQuery} />
      <p className="note" role="status">
        {matches.length === 0 ? `No terms match. ${SEARCH_ADVICE}` : plural(matches.length, "term")}
      </p>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by keyboard. */}
      <section ref={list} className="glossary-list overflow-auto" aria-label="Definitions" tabIndex={0}>
        <DefinitionList rows={matches.map(({ item }) => item)} />
      </section>
    </DialogFrame>
  );
}
