import type { ReactElement } from "react";
import type { CatalogEntry } from "../../../../data/lessons/catalog.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { useCloseDialog, useServices } from "../../shared/hooks/appContext.ts";
import type { GlossaryRow } from "../glossary/searchGlossary.ts";
import { startCatalogEntry } from "./startCatalogEntry.ts";

function NearestLesson({ lesson }: { readonly lesson: CatalogEntry }): ReactElement {
  const services = useServices();
  const close = useCloseDialog();
  const label = `Start lesson ${lesson.number}`;
  const start = (): void => {
    close();
    startCatalogEntry(services, lesson);
  };
  return (
    <dd className="row wrap pad-y-1">
      <span className="muted">Nearest lesson: {lesson.title}</span>
      <Button aria-label={`${label}: ${lesson.title}`} onClick={start}>
        {label}
      </Button>
    </dd>
  );
}

/** Glossary terms in a dialog. Starting a term's nearest lesson closes the dialog. */
export function DefinitionList({ rows }: { readonly rows: readonly GlossaryRow[] }): ReactElement {
  return (
    <dl className="stack gap-3 pad-x-1">
      {rows.map(({ title, description, lesson }) => (
        <div key={title}>
          <dt className="strong">{title}</dt>
          <dd>{description}</dd>
          {lesson === undefined ? null : <NearestLesson lesson={lesson} />}
        </div>
      ))}
    </dl>
  );
}
