import type { ReactNode } from "react";
import type { TextTable } from "../../../../narration/inspection/recordText.ts";

interface FactsProps {
  readonly table: TextTable;
  /** A message's fields need no visible title, and their values stand out. */
  readonly isComparison?: boolean;
}

export function Facts({ table: { title, columns, rows }, isComparison }: FactsProps): ReactNode {
  if (rows.length === 0) return <p className="muted">{title}: none</p>;
  return (
    <table className="inspector-facts data-table full-width tabular-nums">
      <caption className={isComparison ? "sr-only" : "bold"}>{title}</caption>
      <thead>
        <tr>
          {columns.map((column) => (
            <th key={column} scope="col" className="strong">
              {column}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {[...rows.entries()].map(([rowIndex, [name, ...cells]]) => (
          <tr key={rowIndex}>
            <th scope="row" className="regular nowrap">
              {name}
            </th>
            {columns.slice(1).map((column, index) => (
              <td key={column} className={isComparison && index === 0 ? "bold" : undefined}>
                {String(cells[index] ?? "")}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
