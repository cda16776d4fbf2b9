import { useRef, useState } from "react";
import { capitalize, plural } from "../../../base/formatText.ts";
import { DialogFrame } from "../controls/DialogFrame.tsx";
import { InputField } from "../controls/InputField.tsx";
import { GLOSSARY } from "../palette/glossary.ts";
import { rankMatches } from "../palette/rankMatches.ts";

const ENTRIES = GLOSSARY.map(({ term, definition, synonyms }) => ({
  title: capitalize(term),
  description: definition,
  synonyms,
})).toSorted((a, b) => a.title.localeCompare(b.title, "en"));

/** Lists the glossary alphabetically, or by relevance while the user is searching it. */
export function GlossaryDialog({ initialTerm }: { readonly initialTerm: string | undefined }) {
  const [query, setQuery] = useState(initialTerm ?? "");
  const list = useRef<HTMLElement>(null);
  const matches = rankMatches(ENTRIES, query);
  return (
    <DialogFrame title="Glossary" wide focus={initialTerm === undefined ? undefined : list}>
      <InputField label="Find a term" inputMode="search" value={query} onText={setQuery} />
      <p className="note" role="status">
        {matches.length === 0 ? "No terms match." : plural(matches.length, "term")}
      </p>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by keyboard. */}
      <section ref={list} className="glossary-list scrolls" aria-label="Definitions" tabIndex={0}>
        <dl className="rows gap-3">
          {matches.map(({ item: { title, description } }) => (
            <div key={title}>
              <dt className="bold">{title}</dt>
              <dd>{description}</dd>
            </div>
          ))}
        </dl>
      </section>
    </DialogFrame>
  );
}
