/**
 * The Compare view. It replays the same seed and commands under two to six settings, or compares two branches. A
 * separate worker computes the runs while the open run is paused.
 */

import { intention } from "../../../controllers/intentions/intention.ts";
import type { Branch } from "../../../store/timeline/branch.ts";
import "./compare.css";
import { type ReactNode, useEffect, useMemo, useState } from "react";
import { formatClock } from "../../../../base/formatTime.ts";
import {
  type ComparedSettings,
  type ComparisonBasis,
  type ComparisonRequest,
  settingsForEveryMode,
} from "../../../../model/protocol/comparison.ts";
import { hasController, protocolOf } from "../../../../model/protocol/config/clusterTraits.ts";
import { kindOfCluster } from "../../../../model/protocol/config/config.ts";
import type { RunInputs } from "../../../../model/protocol/session.ts";
import { describeDroppedOptions } from "../../../store/leaderless/droppedOptions.ts";
import { getInitialMembersConfig, withCurrentMembers } from "../../../store/membership/membershipView.ts";
import type { CompareChoices } from "../../../store/openViews.ts";
import { LARGE_VIEWPORT } from "../../shared/browser/breakpoints.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { type SegmentedChoice, SegmentedControl } from "../../shared/controls/SegmentedControl.tsx";
import { SelectField } from "../../shared/controls/SelectField.tsx";
import { type AppServices, useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { useHiddenRun } from "../../shared/hooks/useHiddenRun.ts";
import { useMediaQuery } from "../../shared/hooks/useMediaQuery.ts";
import { AddColumn, ColumnEditor } from "./ColumnEditor.tsx";
import { CompareFrame } from "./CompareFrame.tsx";
import { CompareOutcome, ComparePlayback } from "./CompareResults.tsx";
import {
  buildBranchComparison,
  buildSettingsComparison,
  defaultComparisonSpan,
  type OpenRun,
  SPAN_CHOICES,
} from "./comparisonRequest.ts";
import { describeStartingState } from "./comparisonSummary.ts";
import { COMPARISON_OPTIONS_BY_KIND } from "./optionsByClusterKind.ts";
import { describeOwnFaults, findFaultPeriod } from "./ownFaults.ts";
import { ProjectorComparison } from "./ProjectorComparison.tsx";
import { type ComparisonResults, type ComparisonState, useRunComparison } from "./useRunComparison.ts";

/** The open run, with sentences about its state. */
interface DescribedRun extends OpenRun {
  readonly beginning: readonly string[];
  /** The cluster settings before any membership change. */
  readonly firstCluster: OpenRun["cluster"];
}

function summarizeOpenRun({ store, frames }: AppServices, { config }: RunInputs): Omit<DescribedRun, "inputs" | "at"> {
  return {
    cluster: (frames.latest === undefined ? config : withCurrentMembers(frames.latest).config).cluster,
    firstCluster: getInitialMembersConfig(frames.latest ?? { config }).cluster,
    end: frames.latest?.extent.end ?? store.getState().virtualNow,
    beginning: frames.latest === undefined ? [] : describeStartingState(frames.latest),
  };
}

const readOpenRun = intention(async (turn): Promise<DescribedRun> => {
  const { inputs, at } = await turn.session.inputs();
  return { inputs, at, ...summarizeOpenRun(turn, inputs) };
});

/** The open run, which is paused while the view is open; undefined until its inputs are known. */
function useOpenRun(): DescribedRun | undefined {
  const services = useServices();
  const [run, setOpen] = useState<DescribedRun>();
  useEffect(() => {
    let isOver = false;
    void readOpenRun(services).then((openRun) => isOver || setOpen(openRun));
    return () => {
      isOver = true;
    };
  }, [services]);
  return run;
}

const bases: readonly SegmentedChoice<ComparisonBasis>[] = [
  { value: "faults", label: "Your faults" },
  { value: "here", label: "Modes from now" },
  { value: "beginning", label: "Modes from the start" },
  { value: "branches", label: "Branches" },
];

/** The cluster whose voter count limits W and R in the columns. */
function clusterFor(basis: ComparisonBasis, { cluster, firstCluster }: DescribedRun): OpenRun["cluster"] {
  return basis === "beginning" || basis === "faults" ? firstCluster : cluster;
}

function hasFaults({ inputs }: OpenRun): boolean {
  return findFaultPeriod(inputs) !== undefined;
}

function listOfferedBases(run: OpenRun, branches: readonly Branch[]): readonly SegmentedChoice<ComparisonBasis>[] {
  const isOffered = { faults: hasFaults(run), here: true, beginning: true, branches: branches.length > 0 };
  return bases.filter(({ value }) => isOffered[value]);
}

/** All choices: by default every mode under the run's own faults, or from the playhead on if it has none. */
function withDefaults(choices: CompareChoices, run: DescribedRun, branches: readonly Branch[]) {
  const { seconds, branch, columns } = choices;
  // The choices may come from a link, so they need not fit the run.
  const offered = listOfferedBases(run, branches).find(({ value }) => value === choices.basis);
  const basis = offered?.value ?? (hasFaults(run) ? "faults" : "here");
  const cluster = clusterFor(basis, run);
  const fits = ({ writeQuorum, readQuorum }: ComparedSettings): boolean =>
    Math.max(writeQuorum, readQuorum) <= Math.max(cluster.replicaCount, cluster.writeQuorum, cluster.readQuorum);
  return {
    basis,
    span: SPAN_CHOICES.find(({ value }) => Number(value) === seconds)?.value ?? defaultComparisonSpan(run, basis),
    branch: branches.find(({ id }) => id === branch) ?? branches.at(-1),
    columns: columns?.every(fits) ? columns : settingsForEveryMode(cluster),
  };
}

function useComparisonRequest(run: DescribedRun | undefined, choices: CompareChoices): ComparisonRequest | undefined {
  const branches = useViewState((state) => state.branches);
  const current = useViewState((state) => state.currentBranch);
  return useMemo(() => {
    if (run === undefined) return undefined;
    const { basis, span, branch, columns } = withDefaults(choices, run, branches);
    if (basis !== "branches") return buildSettingsComparison(run, columns, basis, span);
    return branch === undefined ? undefined : buildBranchComparison(run, current, branch, span);
  }, [run, choices, branches, current]);
}

interface ChoicesProps {
  readonly run: DescribedRun;
  readonly choices: CompareChoices;
  readonly onChoose: (choices: CompareChoices) => void;
}

/** In a small window the choices are collapsed, so that the results are immediately visible. */
function CollapsedChoices(props: ChoicesProps) {
  return (
    <details>
      <summary className="strong pad-y-3">Comparison type</summary>
      <div className="stack gap-3">
        <Choices {...props} />
        <Columns {...props} />
      </div>
    </details>
  );
}

function Columns({ run, choices, onChoose }: ChoicesProps) {
  const branches = useViewState((state) => state.branches);
  const { basis, columns } = withDefaults(choices, run, branches);
  if (basis === "branches") return null;
  return (
    <ColumnEditor
      cluster={clusterFor(basis, run)}
      columns={columns}
      onChange={(changed) => onChoose({ ...choices, columns: changed })}
    />
  );
}

function Choices({ run, choices, onChoose }: ChoicesProps) {
  const branches = useViewState((state) => state.branches);
  const { basis, span, branch, columns } = withDefaults(choices, run, branches);
  // Columns that were chosen for another number of voters do not carry over.
  const validChoices =
    run.cluster.replicaCount === run.firstCluster.replicaCount ? choices : { ...choices, columns: undefined };
  return (
    <div className="compare-choices row gap-4 wrap">
      <SegmentedControl
        label="What to compare"
        value={basis}
        choices={listOfferedBases(run, branches)}
        onChoose={(next) => onChoose({ ...validChoices, basis: next, seconds: undefined })}
      />
      {basis === "branches" && branch !== undefined ? (
        <SelectField
          isInline
          label="With"
          value={String(branch.id)}
          choices={branches.map(({ id, name }) => ({ value: String(id), label: name }))}
          onChoose={(id) => onChoose({ ...choices, branch: Number(id) })}
        />
      ) : null}
      <SelectField
        isInline
        label="Duration"
        value={span}
        choices={SPAN_CHOICES}
        onChoose={(next) => onChoose({ ...choices, seconds: Number(next) })}
      />
      {basis === "branches" ? null : (
        <AddColumn
          cluster={clusterFor(basis, run)}
          columns={columns}
          onChange={(changed) => onChoose({ ...choices, columns: changed })}
        />
      )}
    </div>
  );
}

/** Describes the faults that all runs share, and any options that a column lacks. */
function describeSetup(run: DescribedRun, choices: CompareChoices, request: ComparisonRequest): string {
  const { basis, columns } = withDefaults(choices, run, []);
  if (request.kind === "runs") return "";
  const modes = columns.map(({ mode }) => mode);
  const faults = [...(basis === "here" ? run.beginning : []), ...describeOwnFaults(run.inputs, request)];
  return faults.concat(describeDroppedOptions(run.inputs, modes) ?? []).join(" ");
}

function describeProgress(results: ComparisonResults | undefined): string {
  if (results === undefined) return "Computing the runs on a single thread";
  const missing = results.runs.filter((run) => run === undefined).length;
  return `Computing ${missing === 1 ? "the missing column" : `the ${missing} missing columns`}`;
}

interface ProgressProps {
  readonly state: ComparisonState;
  readonly onCancel: () => void;
  readonly onAgain: () => void;
}

function Progress({ state, onCancel, onAgain }: ProgressProps) {
  if (state.kind === "done") return null;
  if (state.kind === "failed") return <p role="alert">The runs could not be compared: {state.message}</p>;
  const isComputing = state.kind === "computing";
  return (
    <div
      className="row gap-3 wrap tap-target"
      role="status"
      aria-label={isComputing ? "Computing the runs" : undefined}
    >
      <p>{isComputing ? describeProgress(state.results) : "Cancelled. Your run is unchanged."}</p>
      {isComputing ? <progress max={1} value={state.share} aria-label="Progress" /> : null}
      <Button onClick={isComputing ? onCancel : onAgain}>{isComputing ? "Cancel" : "Compute"}</Button>
    </div>
  );
}

/**
 * Explains that columns with another kind of cluster are simulated from time 0, because a run cannot change its
 * protocol.
 */
function describeOtherClusterKind({
  columns,
  inputs,
  since,
}: Extract<ComparisonRequest, { readonly kind: "settings" }>): string {
  const { cluster } = inputs.config;
  if (since === "beginning" || columns.every((column) => protocolOf(column) === protocolOf(cluster))) return "";
  if (hasController(cluster)) return "Columns without a controller rerun from the start, so roles may differ. ";
  return COMPARISON_OPTIONS_BY_KIND[kindOfCluster(cluster)].otherKindNote;
}

function description(request: ComparisonRequest | undefined, { columns }: CompareChoices): string {
  const pauseNote = "Your run is paused while you compare.";
  if (request === undefined) return pauseNote;
  if (request.kind === "runs")
    return `Two branches, starting shortly before they diverge at ${formatClock(request.from)}. ${pauseNote}`;
  const startText = request.since === "here" ? `from ${formatClock(request.from)}` : "from the start";
  const subject =
    columns === undefined && !hasController(request.inputs.config.cluster) ? "every mode" : "other settings";
  return `Seed ${request.inputs.config.seed}, same commands, ${subject} ${startText}. ${describeOtherClusterKind(request)}${pauseNote}`;
}

const NO_CHOICES: CompareChoices = {};

function Comparison(): ReactNode {
  const { store } = useServices();
  const run = useOpenRun();
  const selected = useViewState((state) => state.compareChoices) ?? NO_CHOICES;
  const isLarge = useMediaQuery(LARGE_VIEWPORT);
  const request = useComparisonRequest(run, selected);
  const { state, cancel, retry } = useRunComparison(request);
  const results = state.kind === "done" || state.kind === "computing" ? state.results : undefined;
  const [isForClass, setForClass] = useState(useViewState(({ isPresenting }) => isPresenting));
  const setUp = run === undefined || request === undefined ? "" : describeSetup(run, selected, request);
  const choose = (next: CompareChoices) => {
    retry();
    store.getState().chooseWhatToCompare(next);
  };
  const choices = run === undefined || isForClass ? undefined : { run, choices: selected, onChoose: choose };
  return (
    <CompareFrame description={isForClass ? undefined : description(request, selected)}>
      {choices && (isLarge ? <Choices {...choices} /> : <CollapsedChoices {...choices} />)}
      <Progress state={state} onCancel={cancel} onAgain={retry} />
      <Button className="compare-audience" onClick={() => setForClass(!isForClass)}>
        {isForClass ? "Settings and details" : "Present"}
      </Button>
      {results === undefined || isForClass ? null : <CompareOutcome results={results} setUp={setUp} />}
      {choices !== undefined && isLarge ? <Columns {...choices} /> : null}
      {results === undefined || isForClass ? null : (
        <ComparePlayback results={results} isBelowEditor={isLarge && results.request.kind === "settings"} />
      )}
      {isForClass && state.kind === "done" ? <ProjectorComparison results={state.results} setUp={setUp} /> : null}
    </CompareFrame>
  );
}

export default function CompareView(): ReactNode {
  useHiddenRun(useServices());
  // Compare replays the real run, so it waits until any what-if preview has closed.
  const runId = useViewState((state) => (state.preview === undefined ? state.runId : undefined));
  return runId === undefined ? null : <Comparison key={runId} />;
}
