/** How to read the table, what each cluster assumes, and how its preset differs from the real database. */
import type { ReactNode } from "react";
import { groupBy } from "../../../../base/groupBy.ts";
import { DIFFERENCES_TITLE, describeColumn, describeMethod } from "../../../../drill/drillAssumptions.ts";
import type { DrillTable } from "../../../../drill/drillTypes.ts";
import { presetOfSetup } from "../../../../drill/setupChanges.ts";
import { compareWithDefaults } from "../../../../drill/vendorDefaults.ts";

function Points({ lines }: { readonly lines: readonly string[] }): ReactNode {
  return (
    <ul className="bullet-list">
      {lines.map((line) => (
        <li key={line}>{line}</li>
      ))}
    </ul>
  );
}

export function DrillNotes({ table, isFolded }: { readonly table: DrillTable; readonly isFolded: boolean }): ReactNode {
  const { columns } = table;
  const texts = columns.map((column) => {
    const text = describeColumn(column, [column]);
    // The table's head has these.
    const { sentences } = compareWithDefaults(column.setup);
    const assumptions = text.assumptions.filter((note) => !sentences.includes(note));
    return { ...text, assumptions, name: column.name, preset: presetOfSetup(column.setup) };
  });
  const isShared = (note: string): boolean => texts.every(({ assumptions }) => assumptions.includes(note));
  const columnNotes = texts.flatMap(({ name, assumptions }) => {
    const notes = assumptions.filter((note) => !isShared(note));
    return notes.length === 0 ? [] : `${name}: ${notes.join(" ")}`;
  });
  const presets = groupBy(
    texts.filter(({ preset }) => preset !== undefined),
    ({ preset }) => preset?.name ?? "",
  );
  return (
    <details className="drill-notes muted" open={!isFolded}>
      <summary className="strong text-main">Assumptions and limits</summary>
      <div className="stack">
        <Points lines={[...(texts[0]?.assumptions.filter(isShared) ?? []), ...columnNotes, describeMethod(table)]} />
        {presets.map(([{ preset, calibration, differences }]) => (
          <div key={preset?.name}>
            <p>
              <span className="strong text-main">{preset?.title}.</span> {calibration}.
            </p>
            <details>
              <summary>
                {DIFFERENCES_TITLE.replace(/:$/, "")}
                <span className="sr-only">, {preset?.title}</span>
              </summary>
              <Points lines={differences} />
            </details>
          </div>
        ))}
      </div>
    </details>
  );
}
