/** Fields for a custom region layout: locations, replica counts and round-trip times. */
import { Plus, X } from "lucide-react";
import { regionPairKey } from "../../../../data/scenarios/config/buildConfig.ts";
import { MAX_UI_REPLICAS } from "../../../../model/protocol/config/config.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { IconButton } from "../../shared/controls/IconButton.tsx";
import { NumberField } from "../../shared/controls/NumberField.tsx";
import { Section } from "../../shared/controls/Section.tsx";
import { SelectField } from "../../shared/controls/SelectField.tsx";
import { AWS_REGIONS } from "./awsRoundTrips.ts";
import {
  getDraftRoundTrip,
  listRegionPairs,
  MAX_DRAFT_REGIONS,
  type RegionDraft,
  type RegionRow,
} from "./regionDraft.ts";

interface RegionFieldsProps {
  readonly draft: RegionDraft;
  readonly onChange: (draft: RegionDraft) => void;
}

const counts = Array.from({ length: MAX_UI_REPLICAS }, (_, index) => String(index + 1));

/** Places with measured distances that no other region in the dialog uses. */
function listUnusedRegions(rows: readonly RegionRow[], currentName?: string): readonly string[] {
  const unused = AWS_REGIONS.filter((region) => region === currentName || rows.every(({ name }) => name !== region));
  return currentName === undefined || unused.some((region) => region === currentName)
    ? unused
    : [currentName, ...unused];
}

function withRow(draft: RegionDraft, rowIndex: number, row: RegionRow): RegionDraft {
  const oldName = draft.rows[rowIndex]?.name;
  const leader = draft.leader === oldName ? row.name : draft.leader;
  return { ...draft, leader, rows: draft.rows.map((otherRow, index) => (index === rowIndex ? row : otherRow)) };
}

function withoutRow(draft: RegionDraft, rowIndex: number): RegionDraft {
  const rows = draft.rows.filter((_, index) => index !== rowIndex);
  const hasLeaderRow = rows.some(({ name }) => name === draft.leader);
  return { ...draft, rows, leader: hasLeaderRow ? draft.leader : (rows[0]?.name ?? "") };
}

interface RowProps extends RegionFieldsProps {
  readonly index: number;
  readonly row: RegionRow;
}

function Row({ draft, onChange, index, row }: RowProps) {
  return (
    <li className="flex items-end">
      <SelectField
        label={`Region ${index + 1}`}
        value={row.name}
        choices={listUnusedRegions(draft.rows, row.name)}
        onChoose={(name) => onChange(withRow(draft, index, { ...row, name }))}
      />
      <SelectField
        label={`Replicas in ${row.name}`}
        value={String(row.replicaCount)}
        choices={counts}
        onChoose={(replicas) => onChange(withRow(draft, index, { ...row, replicaCount: Number(replicas) }))}
      />
      {draft.rows.length === 1 ? null : (
        <IconButton name={`Remove ${row.name}`} Icon={X} onClick={() => onChange(withoutRow(draft, index))} />
      )}
    </li>
  );
}

const ROUND_TRIP_RANGE = { unit: "ms", min: 0.2, max: 5_000 };

function Distances({ draft, onChange }: RegionFieldsProps) {
  return (
    <Section title="Round-trip times">
      <div className="auto-columns stack">
        {listRegionPairs(draft.rows).map(([from, to]) => (
          <NumberField
            key={regionPairKey(from, to)}
            range={{ ...ROUND_TRIP_RANGE, label: `${from} – ${to}` }}
            value={getDraftRoundTrip(draft, from, to)}
            onValue={(value) =>
              onChange({ ...draft, overrides: { ...draft.overrides, [regionPairKey(from, to)]: value } })
            }
          />
        ))}
        <NumberField
          range={{ ...ROUND_TRIP_RANGE, label: "Within a region" }}
          value={draft.innerRoundTripMs}
          onValue={(innerRoundTripMs) => onChange({ ...draft, innerRoundTripMs })}
        />
      </div>
      <p className="note">
        Defaults for real locations are mean ping times between AWS regions on 5 June 2020. One-way latency is half of
        that.
      </p>
    </Section>
  );
}

export function RegionFields({ draft, onChange }: RegionFieldsProps) {
  const { rows } = draft;
  const [next] = listUnusedRegions(rows);
  return (
    <div className="stack gap-3 pad-y-3">
      <ul className="stack">
        {rows.map((row, index) => (
          <Row key={row.name} draft={draft} onChange={onChange} index={index} row={row} />
        ))}
      </ul>
      <div className="gap-4 row wrap justify-between">
        {rows.length >= MAX_DRAFT_REGIONS || next === undefined ? null : (
          <Button onClick={() => onChange({ ...draft, rows: [...rows, { name: next, replicaCount: 1 }] })}>
            <Plus size={16} aria-hidden="true" />
            Add a region
          </Button>
        )}
        {rows.length < 2 ? null : (
          <SelectField
            label="Initial leader’s region"
            isInline
            value={draft.leader}
            choices={rows.map(({ name }) => name)}
            onChoose={(leader) => onChange({ ...draft, leader })}
          />
        )}
      </div>
      <Distances draft={draft} onChange={onChange} />
    </div>
  );
}
