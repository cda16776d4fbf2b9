/** Controls for adding and removing comparison columns and choosing their write and read settings. */
import { Plus, X } from "lucide-react";
import type { ComparedSettings } from "../../../../model/protocol/comparison.ts";
import { MAX_COMPARISON_COLUMNS } from "../../../../model/protocol/comparison.ts";
import { hasController, hasLeader, protocolOf } from "../../../../model/protocol/config/clusterTraits.ts";
import { type ClusterConfig, kindOfCluster } from "../../../../model/protocol/config/config.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { IconButton } from "../../shared/controls/IconButton.tsx";
import {
  columnTitles,
  failoverChoices,
  selectedReadChoice,
  selectedWriteChoice,
  suggestNextColumn,
  writeChoices,
} from "./columns.ts";
import { LineSample } from "./LineSample.tsx";
import { COMPARISON_OPTIONS_BY_KIND, type ColumnChoice } from "./optionsByClusterKind.ts";

interface ChoiceListProps {
  readonly label: string;
  readonly value: string;
  readonly choices: readonly ColumnChoice[];
  readonly onChoose: (sets: Partial<ComparedSettings>) => void;
}

/** A dropdown whose options are self-explanatory, so only screen readers get its label. */
function ChoiceList({ label, value, choices, onChoose }: ChoiceListProps) {
  const choose = (chosenValue: string) => {
    const choice = choices.find((candidate) => candidate.value === chosenValue);
    if (choice !== undefined) onChoose(choice.sets);
  };
  return (
    <select
      className="field-input small-font min-w-0"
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

export function ColumnEditor({ cluster, columns, onChange }: ColumnEditorProps) {
  const titles = columnTitles(columns);
  const writes = writeChoices(cluster);
  const change = (position: number, sets: Partial<ComparedSettings>) =>
    onChange(columns.map((column, index) => (index === position ? { ...column, ...sets } : column)));
  return (
    <div className="compare-runs stack gap-3" data-runs={columns.length}>
      {columns.map((column, position) => (
        // Keyed by position, because editing a column changes its title.
        <fieldset key={position}>
          <legend className="sr-only">{titles[position]}</legend>
          <div className="row strong tap-target">
            <LineSample position={position} />
            <span aria-hidden="true">{titles[position]}</span>
            {columns.length > 2 ? (
              <IconButton
                name={`Remove ${titles[position]}`}
                Icon={X}
                className="push-right"
                onClick={() => onChange(columns.filter((_, index) => index !== position))}
              />
            ) : null}
          </div>
          <div className="flex gap-1">
            <ChoiceList
              label="Writes"
              value={selectedWriteChoice(column)}
              choices={writes}
              onChoose={(sets) => change(position, sets)}
            />
            <ChoiceList
              label="Reads"
              value={selectedReadChoice(column)}
              choices={COMPARISON_OPTIONS_BY_KIND[kindOfCluster(column)].reads(cluster)}
              onChoose={(sets) => change(position, sets)}
            />
          </div>
          {hasController(cluster) && hasLeader(column) ? (
            <div className="flex pad-y-2">
              <ChoiceList
                label="Failover"
                value={protocolOf(column)}
                choices={failoverChoices(cluster)}
                onChoose={(sets) => change(position, sets)}
              />
            </div>
          ) : null}
        </fieldset>
      ))}
    </div>
  );
}

export function AddColumn({ cluster, columns, onChange }: ColumnEditorProps) {
  return (
    <Button
      disabled={columns.length >= MAX_COMPARISON_COLUMNS}
      onClick={() => onChange([...columns, suggestNextColumn(columns, cluster)])}
    >
      <Plus size={16} aria-hidden="true" />
      Add a column
    </Button>
  );
}
