import { Plus, X } from "lucide-react";
import type { ComparedSettings } from "../../../model/protocol/comparison.ts";
import { type ClusterConfig, kindOfCluster } from "../../../model/protocol/config.ts";
import { Button } from "../controls/Button.tsx";
import { IconButton } from "../controls/IconButton.tsx";
import { columnTitles, MOST_COLUMNS, nextColumn, readChoiceOf, writeChoiceOf, writeChoices } from "./columns.ts";
import { COMPARED_KINDS, type ColumnChoice } from "./comparedKinds.ts";
import { LineSample } from "./LineSample.tsx";

interface ChoiceListProps {
  readonly label: string;
  readonly value: string;
  readonly choices: readonly ColumnChoice[];
  readonly onChoose: (sets: Partial<ComparedSettings>) => void;
}

/** A list of choices. Its visible entries explain themselves, so its label is only for screen readers. */
function ChoiceList({ label, value, choices, onChoose }: ChoiceListProps) {
  const choose = (chosen: string) => {
    const choice = choices.find((known) => known.value === chosen);
    if (choice !== undefined) onChoose(choice.sets);
  };
  return (
    <select
      className="field-input fine narrow"
      aria-label={label}
      value={value}
      onChange={({ target }) => choose(target.value)}
    >
      {choices.map((choice) => (
        <option key={choice.value} value={choice.value}>
          {choice.label}
        </option>
      ))}
    </select>
  );
}

interface ColumnEditorProps {
  readonly cluster: ClusterConfig;
  readonly columns: readonly ComparedSettings[];
  readonly onChange: (columns: readonly ComparedSettings[]) => void;
}

/** The settings of the compared runs: a group of lists for each column of the comparison. */
export function ColumnEditor({ cluster, columns, onChange }: ColumnEditorProps) {
  const titles = columnTitles(columns);
  const writes = writeChoices(cluster);
  const change = (position: number, sets: Partial<ComparedSettings>) =>
    onChange(columns.map((column, at) => (at === position ? { ...column, ...sets } : column)));
  return (
    <div className="compare-runs rows gap-3" data-runs={columns.length}>
      {columns.map((column, position) => (
        // The position is the key for React, because the title of a column changes while a person chooses.
        <fieldset key={position}>
          <legend className="only-read">{titles[position]}</legend>
          <div className="row strong target">
            <LineSample position={position} />
            <span aria-hidden="true">{titles[position]}</span>
            {columns.length > 2 ? (
              <IconButton
                name={`Remove ${titles[position]}`}
                Icon={X}
                className="last"
                onClick={() => onChange(columns.filter((_, at) => at !== position))}
              />
            ) : null}
          </div>
          <div className="line gap-1">
            <ChoiceList
              label="Writes"
              value={writeChoiceOf(column)}
              choices={writes}
              onChoose={(sets) => change(position, sets)}
            />
            <ChoiceList
              label="Reads"
              value={readChoiceOf(column)}
              choices={COMPARED_KINDS[kindOfCluster(column)].reads(cluster)}
              onChoose={(sets) => change(position, sets)}
            />
          </div>
        </fieldset>
      ))}
    </div>
  );
}

/** The button that adds another column with other settings to the comparison. */
export function AddColumn({ cluster, columns, onChange }: ColumnEditorProps) {
  return (
    <Button
      disabled={columns.length >= MOST_COLUMNS}
      onClick={() => onChange([...columns, nextColumn(columns, cluster)])}
    >
      <Plus size={16} aria-hidden="true" />
      Add a column
    </Button>
  );
}
