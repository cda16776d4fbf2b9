/** The rows that introduce the table's columns: the clusters' names, what tells them apart, and the figures' labels. */
import { ChevronDown } from "lucide-react";
import type { ReactNode } from "react";
import { describeColumn } from "../../../../drill/drillAssumptions.ts";
import type { DrillColumn } from "../../../../drill/drillTypes.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { LinkButton } from "../../shared/controls/LinkButton.tsx";

export interface ColumnActions {
  readonly onEdit: (index: number) => void;
  readonly onRemove: (index: number) => void;
}

interface ColumnsProps extends ColumnActions {
  readonly columns: readonly DrillColumn[];
}

export function ClusterNames({ columns, onEdit }: Omit<ColumnsProps, "onRemove">): ReactNode {
  return (
    <tr className="drill-names">
      <td className="drill-corner" />
      {columns.map(({ name }, index) => (
        <th key={index} scope="col">
          <Button kind="quiet" className="drill-name" aria-haspopup="dialog" onClick={() => onEdit(index)}>
            <span>{name}</span>
            <ChevronDown size={16} aria-hidden="true" />
          </Button>
        </th>
      ))}
    </tr>
  );
}

export function ClusterFacts({ columns, onEdit, onRemove }: ColumnsProps): ReactNode {
  return (
    <tr className="drill-facts small muted">
      <td className="drill-corner" />
      {columns.map((column, index) => {
        const { size, changes, warnings } = describeColumn(column, columns);
        const name = <span className="sr-only"> {column.name}</span>;
        return (
          <td key={index}>
            <p>
              {size} · <LinkButton onPress={() => onEdit(index)}>Edit{name}</LinkButton>
              {columns.length === 1 ? null : (
                <>
                  {" · "}
                  <LinkButton onPress={() => onRemove(index)}>Remove{name}</LinkButton>
                </>
              )}
            </p>
            {changes.length === 0 ? null : <p className="text-main">{changes.join(" ")}</p>}
            {warnings.map((warning) => (
              <p key={warning} className="warning">
                Warning: {warning}
              </p>
            ))}
          </td>
        );
      })}
    </tr>
  );
}

/** Each cell also names its figures for screen readers. */
export function FigureLabels({ count }: { readonly count: number }): ReactNode {
  return (
    <tr className="drill-labels small faint">
      <td className="text-main">Select a result to see why.</td>
      {Array.from({ length: count }, (_, index) => (
        <td key={index}>
          <span>Writes</span> <span>Searches</span>
        </td>
      ))}
    </tr>
  );
}
