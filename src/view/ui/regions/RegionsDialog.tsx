import { useRef, useState } from "react";
import { nameOf } from "../../../base/ids.ts";
import { kindOfCluster, MAX_INTERFACE_REPLICAS, type RunConfig } from "../../../model/protocol/config.ts";
import { beginAnew } from "../../page/runChanges.ts";
import { distanceWords, list } from "../../store/format.ts";
import { KIND_WORDS } from "../../store/kindWords.ts";
import { configForNewRun } from "../../store/roster.ts";
import { useCloseDialog, useServices, useView } from "../appContext.ts";
import { Button } from "../controls/Button.tsx";
import { DialogFrame } from "../controls/DialogFrame.tsx";
import { FieldProblem } from "../controls/Field.tsx";
import { pressable } from "../controls/pressable.ts";
import { Section } from "../controls/Section.tsx";
import { draftOf, placedRun, type RegionDraft, totalOf } from "./draft.ts";
import { copyCosts, regionFailureWords } from "./outlook.ts";
import { PresetTable } from "./PresetTable.tsx";
import { RegionFields } from "./RegionFields.tsx";

/** The time that a write takes for each number of copies, as bars. */
function WriteCosts({ planned }: { readonly planned: RunConfig }) {
  const costs = copyCosts(planned);
  const longest = Math.max(...costs.map(({ waits }) => waits), 1);
  return (
    <Section title="What W costs">
      <ol className="rows gap-1 quiet digits">
        {costs.map(({ copies, waits, isNow }) => (
          <li key={copies} className={isNow ? "row ink strong" : "row"} aria-current={isNow ? "true" : undefined}>
            <span>W {copies}</span>
            <progress max={longest} value={waits} aria-hidden="true" />
            <span>{distanceWords(waits)}</span>
          </li>
        ))}
      </ol>
      <p className="note">
        From {KIND_WORDS[kindOfCluster(planned.cluster)].writesAt} to the W-th nearest copy and back. The client's own
        way there comes on top.
      </p>
    </Section>
  );
}

function placesWords({ cluster }: RunConfig): string {
  return cluster.regions.map(({ name, replicas }) => `${list(replicas.map(nameOf))} in ${name}`).join(", ");
}

function Outlook({ planned }: { readonly planned: RunConfig }) {
  return (
    <>
      <WriteCosts planned={planned} />
      {planned.cluster.regions.length === 0 ? null : (
        <div role="status">
          <p>{placesWords(planned)}.</p>
          <p>{regionFailureWords(planned)}</p>
        </div>
      )}
    </>
  );
}

/** Moves the focus to the first field with an error. Returns false if there is none. */
function showWrongField(fields: HTMLDetailsElement | null): boolean {
  const wrong = fields?.querySelector<HTMLElement>('[aria-invalid="true"]') ?? undefined;
  if (fields === null || wrong === undefined) return false;
  fields.open = true;
  wrong.focus();
  return true;
}

interface RegionsFormProps {
  readonly config: RunConfig;
  readonly first: RegionDraft;
}

function RegionsForm({ config, first }: RegionsFormProps) {
  const services = useServices();
  const close = useCloseDialog();
  const own = useRef<HTMLDetailsElement>(null);
  const [draft, setDraft] = useState(first);
  const total = totalOf(draft.rows);
  const isTooMany = total > MAX_INTERFACE_REPLICAS;
  const planned = isTooMany ? undefined : placedRun(config, draft);
  const start = () => {
    if (showWrongField(own.current)) return;
    close();
    void beginAnew(services, planned?.cluster.replicaCount ?? total, (before) => placedRun(before, draft));
  };
  return (
    <>
      <PresetTable config={config} planned={planned} onChoose={setDraft} />
      {planned === undefined ? (
        <FieldProblem>{`These are ${total} replicas; the page shows at most ${MAX_INTERFACE_REPLICAS}.`}</FieldProblem>
      ) : (
        <Outlook planned={planned} />
      )}
      {draft.rows.length === 0 ? null : (
        <details ref={own}>
          <summary className="strong">Other places, numbers and distances</summary>
          <RegionFields draft={draft} onChange={setDraft} />
        </details>
      )}
      <div className="line wrap last">
        <Button onClick={close}>Cancel</Button>
        <Button kind="main" {...pressable(!isTooMany, start)}>
          Start
        </Button>
      </div>
    </>
  );
}

/** The dialog that places the replicas in regions. It shows costs and risks before the run starts. */
export default function RegionsDialog() {
  const config = useView(configForNewRun);
  const leader = useView((state) => state.replicas.find(({ alive, role }) => alive && role === "leader")?.replicaId);
  const [first] = useState(() => (config === undefined ? undefined : draftOf(config, leader)));
  return (
    <DialogFrame
      title="Regions"
      description="Where the replicas stand. The run begins anew with them; this one is kept, and Undo brings it back."
      wide
    >
      {config === undefined || first === undefined ? (
        <p className="note">The regions come with the run.</p>
      ) : (
        <RegionsForm config={config} first={first} />
      )}
    </DialogFrame>
  );
}
