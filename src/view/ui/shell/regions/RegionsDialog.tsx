/**
 * The dialog that places replicas in regions. It previews write latency and fault tolerance before starting the run.
 */
import { useRef, useState } from "react";
import { nameOf } from "../../../../base/ids.ts";
import { hasController } from "../../../../model/protocol/config/clusterTraits.ts";
import { kindOfCluster, MAX_UI_REPLICAS, type RunConfig } from "../../../../model/protocol/config/config.ts";
import { restartWithConfig } from "../../../controllers/runLifecycle.ts";
import { CLUSTER_KIND_TEXT } from "../../../store/clusterKindText.ts";
import { formatLatency, formatList } from "../../../store/format.ts";
import { configForNewRun } from "../../../store/membership/membershipView.ts";
import { ariaButtonProps } from "../../shared/controls/ariaButtonProps.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { DialogFrame } from "../../shared/controls/DialogFrame.tsx";
import { FieldError } from "../../shared/controls/Field.tsx";
import { Section } from "../../shared/controls/Section.tsx";
import { useCloseDialog, useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { PresetTable } from "./PresetTable.tsx";
import { RegionFields } from "./RegionFields.tsx";
import { applyRegionDraft, countDraftReplicas, type RegionDraft, regionDraftFromConfig } from "./regionDraft.ts";
import { describeRegionOutages, writeLatencyByQuorum } from "./regionTradeOffs.ts";

/** A bar chart of write latency for each value of W. */
function WriteCosts({ plannedConfig }: { readonly plannedConfig: RunConfig }) {
  const costs = writeLatencyByQuorum(plannedConfig);
  const longest = Math.max(...costs.map(({ quorumDelay }) => quorumDelay), 1);
  return (
    <Section title="Latency by write quorum">
      <ol className="stack gap-1 muted tabular-nums">
        {costs.map(({ quorumSize, quorumDelay, isCurrent }) => (
          <li
            key={quorumSize}
            className={isCurrent ? "row text-main strong" : "row"}
            aria-current={isCurrent ? "true" : undefined}
          >
            <span>W {quorumSize}</span>
            <progress max={longest} value={quorumDelay} aria-hidden="true" />
            <span>{formatLatency(quorumDelay)}</span>
          </li>
        ))}
      </ol>
      <p className="note">
        The round trip from {CLUSTER_KIND_TEXT[kindOfCluster(plannedConfig.cluster)].writeTarget} to the{" "}
        {hasController(plannedConfig.cluster) ? "furthest in-sync" : "W-th nearest"} replica, not counting the client’s
        own round trip.
      </p>
    </Section>
  );
}

function describePlacement({ cluster }: RunConfig): string {
  return cluster.regions.map(({ name, replicas }) => `${formatList(replicas.map(nameOf))} in ${name}`).join(", ");
}

function TradeOffs({ plannedConfig }: { readonly plannedConfig: RunConfig }) {
  return (
    <>
      <WriteCosts plannedConfig={plannedConfig} />
      {plannedConfig.cluster.regions.length === 0 ? null : (
        <div role="status">
          <p>{describePlacement(plannedConfig)}.</p>
          <p>{describeRegionOutages(plannedConfig)}</p>
        </div>
      )}
    </>
  );
}

/** Moves the focus to the first field with an error. Returns false if there is none. */
function focusInvalidField(fields: HTMLDetailsElement | null): boolean {
  const invalidField = fields?.querySelector<HTMLElement>('[aria-invalid="true"]') ?? undefined;
  if (fields === null || invalidField === undefined) return false;
  fields.open = true;
  invalidField.focus();
  return true;
}

interface RegionsFormProps {
  readonly config: RunConfig;
  readonly initialDraft: RegionDraft;
}

function RegionsForm({ config, initialDraft }: RegionsFormProps) {
  const services = useServices();
  const close = useCloseDialog();
  const detailsRef = useRef<HTMLDetailsElement>(null);
  const [draft, setDraft] = useState(initialDraft);
  const total = countDraftReplicas(draft.rows);
  const isTooMany = total > MAX_UI_REPLICAS;
  const plannedConfig = isTooMany ? undefined : applyRegionDraft(config, draft);
  const start = () => {
    if (focusInvalidField(detailsRef.current)) return;
    close();
    void restartWithConfig(services, plannedConfig?.cluster.replicaCount ?? total, (previous) =>
      applyRegionDraft(previous, draft),
    );
  };
  return (
    <>
      <div className="overflow-auto dialog-rows stack gap-3">
        <PresetTable config={config} plannedConfig={plannedConfig} onChoose={setDraft} />
        {plannedConfig === undefined ? (
          <FieldError>{`That makes ${total} replicas, but the browser version supports at most ${MAX_UI_REPLICAS}.`}</FieldError>
        ) : (
          <TradeOffs plannedConfig={plannedConfig} />
        )}
        {draft.rows.length === 0 ? null : (
          <details ref={detailsRef}>
            <summary className="strong">Custom regions and latencies</summary>
            <RegionFields draft={draft} onChange={setDraft} />
          </details>
        )}
      </div>
      <div className="flex wrap push-right">
        <Button onClick={close}>Cancel</Button>
        <Button kind="main" {...ariaButtonProps(!isTooMany, start)}>
          Start
        </Button>
      </div>
    </>
  );
}

export default function RegionsDialog() {
  const config = useViewState(configForNewRun);
  const leader = useViewState(
    (state) => state.replicas.find(({ alive, role }) => alive && role === "leader")?.replicaId,
  );
  const [first] = useState(() => (config === undefined ? undefined : regionDraftFromConfig(config, leader)));
  return (
    <DialogFrame
      title="Regions"
      description="Choose where the replicas are located. This starts a new run, and Undo restores the current one."
      wide
    >
      {config === undefined || first === undefined ? (
        <p className="note">Regions appear once the run has started.</p>
      ) : (
        <RegionsForm config={config} initialDraft={first} />
      )}
    </DialogFrame>
  );
}
