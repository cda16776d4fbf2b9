/** The top of the table: each cluster's name, size, assumptions and warnings, and how its preset differs from the real database. */
import { ChevronDown } from "lucide-react";
import { type ReactNode, useState } from "react";
import {
  type ColumnText,
  DIFFERENCES_TITLE,
  describeColumn,
  describeMethod,
} from "../../../data/drill/drillAssumptions.ts";
import type { DrillColumn, DrillTable } from "../../../data/drill/drillTypes.ts";
import { Button } from "../controls/Button.tsx";
import { LinkButton } from "../controls/LinkButton.tsx";

const DIFFERENCES_ID = "drill-differences";

export interface ColumnActions {
  readonly onEdit: (index: number) => void;
  readonly onRemove: (index: number) => void;
}

interface ClusterFactsProps {
  readonly column: DrillColumn;
  readonly text: ColumnText;
  readonly isWatchable: boolean;
  readonly isExplained: boolean;
  readonly onExplain: () => void;
  readonly onEdit: () => void;
  /** Undefined for the only column. */
  readonly onRemove: (() => void) | undefined;
}

function ClusterFacts({
  column,
  text,
  isWatchable,
  isExplained,
  onExplain,
  onEdit,
  onRemove,
}: ClusterFactsProps): ReactNode {
  const name = <span className="only-read"> {column.name}</span>;
  return (
    <td className="drill-facts small quiet">
      <p>
        {text.size} · <LinkButton onPress={onEdit}>Edit{name}</LinkButton>
        {onRemove === undefined ? null : (
          <>
            {" · "}
            <LinkButton onPress={onRemove}>Remove{name}</LinkButton>
          </>
        )}
      </p>
      {text.changes.map((change) => (
        <p key={change} className="ink">
          {change}
        </p>
      ))}
      {text.calibration === undefined ? null : (
        <p>
          {text.calibration} ·{" "}
          <button
            type="button"
            className="link-button"
            aria-expanded={isExplained}
            aria-controls={isExplained ? DIFFERENCES_ID : undefined}
            onClick={onExplain}
          >
            How it differs<span className="only-read">, {column.name}</span>
          </button>
        </p>
      )}
      <p>{text.assumptions.join(" ")}</p>
      {isWatchable ? null : <p>Too large for the stage. A result downloads its scenario file instead.</p>}
      {text.warnings.map((warning) => (
        <p key={warning} className="warning">
          Warning: {warning}
        </p>
      ))}
    </td>
  );
}

interface ClusterHeadsProps extends ColumnActions {
  readonly table: DrillTable;
  /** For each column, whether the stage can show its runs. */
  readonly watchable: readonly boolean[];
}

export function ClusterHeads({ table, watchable, onEdit, onRemove }: ClusterHeadsProps): ReactNode {
  const { columns } = table;
  const [explainedName, setExplainedName] = useState<string>();
  const explained = columns.find(({ name }) => name === explainedName);
  const differences = explained === undefined ? [] : describeColumn(explained, columns).differences;
  const heads = columns.map((column) => ({ column, text: describeColumn(column, columns) }));
  const isShared = (note: string): boolean =>
    heads.length > 1 && heads.every(({ text }) => text.assumptions.includes(note));
  const shared = heads[0]?.text.assumptions.filter(isShared) ?? [];
  return (
    <thead>
      <tr className="drill-names">
        <td className="drill-hint small strong">Select a result to watch it happen.</td>
        {columns.map(({ name }, index) => (
          <th key={index} scope="col">
            <Button className="drill-name" aria-haspopup="dialog" onClick={() => onEdit(index)}>
              <span>{name}</span>
              <ChevronDown size={16} aria-hidden="true" />
            </Button>
          </th>
        ))}
      </tr>
      <tr>
        <td className="drill-method small quiet">{describeMethod(table)}</td>
        {heads.map(({ column, text }, index) => (
          <ClusterFacts
            key={index}
            column={column}
            text={{ ...text, assumptions: text.assumptions.filter((note) => !isShared(note)) }}
            isWatchable={watchable[index] === true}
            isExplained={column === explained}
            onExplain={() => setExplainedName(column === explained ? undefined : column.name)}
            onEdit={() => onEdit(index)}
            onRemove={columns.length > 1 ? () => onRemove(index) : undefined}
          />
        ))}
      </tr>
      {shared.length === 0 ? null : (
        <tr>
          <td colSpan={columns.length + 1} className="drill-facts whole-row small quiet">
            In every column: {shared.join(" ")}
          </td>
        </tr>
      )}
      {differences.length === 0 ? null : (
        <tr>
          <td id={DIFFERENCES_ID} colSpan={columns.length + 1} className="drill-differences whole-row">
            <p className="strong">
              {explainedName} · {DIFFERENCES_TITLE}
            </p>
            <ul className="points">
              {differences.map((difference) => (
                <li key={difference}>{difference}</li>
              ))}
            </ul>
          </td>
        </tr>
      )}
    </thead>
  );
}
