import "./compare.css";
import { useEffect, useMemo, useState } from "react";
import { formatClock } from "../../../base/instants.ts";
import { type ComparedSettings, type ComparisonOrder, inEveryMode } from "../../../model/protocol/comparison.ts";
import { kindOfCluster } from "../../../model/protocol/config.ts";
import { isOtherCluster } from "../../../model/protocol/converted.ts";
import type { RunInputs } from "../../../model/protocol/session.ts";
import { attempt } from "../../page/attempt.ts";
import { currentLeader } from "../../store/clusterShape.ts";
import { configAtFirst, frameNow, votersAmong } from "../../store/roster.ts";
import type { Branch } from "../../store/viewStore.ts";
import { type AppServices, useServices, useView } from "../appContext.ts";
import { Button } from "../controls/Button.tsx";
import { DialogFrame } from "../controls/DialogFrame.tsx";
import { Segmented, type SegmentedChoice } from "../controls/Segmented.tsx";
import { SelectField } from "../controls/SelectField.tsx";
import { useMedia } from "../useMedia.ts";
import { LARGE } from "../windows.ts";
import { AimNotes } from "./AimNotes.tsx";
import { beginningWords, conclusionOf, lossSentence, waitedWords } from "./answer.ts";
import { ClassShow } from "./ClassShow.tsx";
import { AddColumn, ColumnEditor } from "./ColumnEditor.tsx";
import { CompareCharts } from "./CompareCharts.tsx";
import { CompareStages } from "./CompareStages.tsx";
import { CompareTable, MeasureNotes } from "./CompareTable.tsx";
import { COMPARED_KINDS, type Trouble } from "./comparedKinds.ts";
import {
  type Basis,
  branchesOrder,
  type OpenRun,
  SPANS,
  type SpanChoice,
  settingsOrder,
  troubleSentences,
  troublesFor,
  USUAL_SPAN,
  usualTrouble,
  wholeSpan,
} from "./comparisonChoice.ts";
import { PlayheadBar } from "./PlayheadBar.tsx";
import { namedColumns, runsIn } from "./runNames.ts";
import { type ComparisonState, type FoundComparison, useComparison } from "./useComparison.ts";

/** The open run, with sentences about its state. */
interface DescribedRun extends OpenRun {
  readonly beginning: readonly string[];
  /** Its settings for the replicas that it had at first. */
  readonly firstCluster: OpenRun["cluster"];
  /** Number of its replicas that are down. */
  readonly down: number;
}

function castOf({ store, frames }: AppServices, { config }: RunInputs): Omit<DescribedRun, "inputs" | "at"> {
  const { virtualNow, replicas, clients } = store.getState();
  const leader = currentLeader(replicas)?.replicaId;
  const beside = clients.filter(({ home }) => home === leader);
  return {
    cluster: (frames.latest === undefined ? config : frameNow(frames.latest).config).cluster,
    firstCluster: configAtFirst(frames.latest ?? { config }).cluster,
    end: frames.latest?.travelled.end ?? virtualNow,
    leader,
    replicas: replicas.map(({ replicaId }) => replicaId),
    clients: (beside.length > 0 ? beside : clients).map(({ clientId }) => clientId),
    down: votersAmong(replicas).filter(({ alive }) => !alive).length,
    beginning: frames.latest === undefined ? [] : beginningWords(frames.latest),
  };
}

/** The open run, which is paused while the dialog is open; undefined until its inputs are known. */
function useOpenRun(): DescribedRun | undefined {
  const services = useServices();
  const [open, setOpen] = useState<DescribedRun>();
  useEffect(() => {
    const { session, store } = services;
    const wasPlaying = store.getState().playing;
    let isOver = false;
    void attempt(services, async () => {
      await session.pause();
      const { inputs, at } = await session.inputs();
      if (!isOver) setOpen({ inputs, at, ...castOf(services, inputs) });
    });
    return () => {
      isOver = true;
      if (wasPlaying) void attempt(services, () => session.play());
    };
  }, [services]);
  return open;
}

const bases: readonly SegmentedChoice<Basis>[] = [
  { value: "here", label: "Modes from here" },
  { value: "beginning", label: "Modes from the beginning" },
  { value: "branches", label: "Branches" },
];

/** The choices that a person has made. {@link withDefaults} adds the usual value for each missing one. */
interface Chosen {
  readonly basis: Basis;
  readonly span?: SpanChoice | undefined;
  readonly branch?: number;
  readonly trouble?: Trouble;
  readonly columns?: readonly ComparedSettings[] | undefined;
}

/** The cluster among whose voters the columns count W and R. */
function clusterFor(basis: Basis, { cluster, firstCluster }: DescribedRun): OpenRun["cluster"] {
  return basis === "beginning" ? firstCluster : cluster;
}

/** All choices: by default every mode, with the fault that shows the differences between the modes best. */
function withDefaults(
  { basis, span, branch, trouble, columns }: Chosen,
  open: DescribedRun,
  branches: readonly Branch[],
) {
  return {
    basis,
    span: span ?? (basis === "beginning" ? wholeSpan(open) : USUAL_SPAN),
    branch: branches.find(({ id }) => id === branch) ?? branches.at(-1),
    trouble: trouble ?? usualTrouble(open),
    columns: columns ?? inEveryMode(clusterFor(basis, open)),
  };
}

function useOrder(open: DescribedRun | undefined, chosen: Chosen): ComparisonOrder | undefined {
  const branches = useView((state) => state.branches);
  const current = useView((state) => state.currentBranch);
  return useMemo(() => {
    if (open === undefined) return undefined;
    const { basis, span, branch, trouble, columns } = withDefaults(chosen, open, branches);
    if (basis !== "branches") return settingsOrder(open, columns, basis, span, trouble);
    return branch === undefined ? undefined : branchesOrder(open, current, branch, span);
  }, [open, chosen, branches, current]);
}

interface ChoicesProps {
  readonly open: DescribedRun;
  readonly chosen: Chosen;
  readonly onChoose: (chosen: Chosen) => void;
}

/** The choices for the comparison. In a small window they are collapsed, so that the results are immediately visible. */
function FoldedChoices(props: ChoicesProps) {
  const isLarge = useMedia(LARGE);
  if (isLarge) return <Choices {...props} />;
  return (
    <details>
      <summary className="strong pad-y-3">What is compared</summary>
      <div className="rows gap-3">
        <Choices {...props} />
      </div>
    </details>
  );
}

function Choices({ open, chosen, onChoose }: ChoicesProps) {
  const branches = useView((state) => state.branches);
  const { basis, span, branch, trouble, columns } = withDefaults(chosen, open, branches);
  const troubles = troublesFor(open);
  // Columns that were chosen for another number of voters do not carry over.
  const kept =
    open.cluster.replicaCount === open.firstCluster.replicaCount ? chosen : { ...chosen, columns: undefined };
  const columnsProps = {
    cluster: clusterFor(basis, open),
    columns,
    onChange: (changed: readonly ComparedSettings[]) => onChoose({ ...chosen, columns: changed }),
  };
  return (
    <>
      <div className="compare-choices row gap-4 wrap">
        <Segmented
          label="What to compare"
          value={basis}
          choices={bases.filter(({ value }) => value !== "branches" || branches.length > 0)}
          onChoose={(next) => onChoose({ ...kept, basis: next, span: undefined })}
        />
        {basis === "branches" && branch !== undefined ? (
          <SelectField
            row
            label="With"
            value={String(branch.id)}
            choices={branches.map(({ id, name }) => ({ value: String(id), label: name }))}
            onChoose={(id) => onChoose({ ...chosen, branch: Number(id) })}
          />
        ) : null}
        <SelectField
          row
          label="For"
          value={span}
          choices={SPANS}
          onChoose={(next) => onChoose({ ...chosen, span: next })}
        />
        {basis === "here" && troubles.length > 0 ? (
          <SelectField
            row
            label="And then"
            value={trouble}
            choices={troubles}
            onChoose={(next) => onChoose({ ...chosen, trouble: next })}
          />
        ) : null}
        {basis === "branches" ? null : <AddColumn {...columnsProps} />}
      </div>
      {basis === "branches" ? null : <ColumnEditor {...columnsProps} />}
    </>
  );
}

/** Sentences on the trouble that all runs of a comparison from the present instant on share; empty for other comparisons. */
function setUpWords(open: DescribedRun, chosen: Chosen): string {
  if (chosen.basis !== "here") return "";
  const { trouble } = withDefaults(chosen, open, []);
  return [...open.beginning, ...troubleSentences(open, trouble, open.down)].join(" ");
}

function computingWords(found: FoundComparison | undefined): string {
  if (found === undefined) return "Computing the runs in one thread";
  const missing = found.runs.filter((run) => run === undefined).length;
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
    <div className="row gap-3 wrap target" role="status" aria-label={isComputing ? "Computing the runs" : undefined}>
      <p>{isComputing ? computingWords(state.found) : "Cancelled. Your run is as it was."}</p>
      {isComputing ? <progress max={1} value={state.share} aria-label="Share that is computed" /> : null}
      <Button onClick={isComputing ? onCancel : onAgain}>{isComputing ? "Cancel" : "Compute them"}</Button>
    </div>
  );
}

const STAGES_IN_A_ROW = 4;

interface OutcomeProps {
  readonly found: FoundComparison;
  /** The state in which all runs began, and the fault that was added to each of them. */
  readonly setUp: string;
}

/** The results of a comparison. The important table comes first when the stages need several rows. */
function Outcome({ found, setUp }: OutcomeProps) {
  const { order, runs, playhead } = found;
  const isLarge = useMedia(LARGE);
  const columns = useMemo(() => namedColumns(order, runs), [order, runs]);
  const known = runsIn(columns);
  const isComplete = known.length === columns.length;
  const waited = waitedWords(known, order.from);
  const isTableFirst = !isLarge || columns.length > STAGES_IN_A_ROW;
  const played = (
    <>
      <CompareStages columns={columns} playhead={playhead} isBelowTitles={!isTableFirst && order.kind === "settings"} />
      <PlayheadBar playhead={playhead} />
    </>
  );
  return (
    <>
      <div>
        {setUp === "" ? null : <p>{setUp}</p>}
        {isComplete ? <p className="compare-answer bold balanced">{lossSentence(known)}</p> : null}
        {isComplete && waited !== "" ? <p className="quiet">{waited}</p> : null}
      </div>
      {isTableFirst ? null : played}
      {isComplete ? (
        <p className="compare-conclusion quiet" role="status">
          {conclusionOf(known)}
        </p>
      ) : null}
      <CompareTable columns={columns} span={order} />
      <AimNotes runs={known} kind={order.kind === "runs" ? "led" : kindOfCluster(order.inputs.config.cluster)} />
      {/* The bar with the play button stays visible within this element, so that it never covers the table. */}
      <div className="rows gap-3 one-column">
        {isTableFirst ? played : null}
        <CompareCharts columns={columns} playhead={playhead} />
        <MeasureNotes columns={columns} />
      </div>
    </>
  );
}

/** A note about columns with another kind of cluster. They begin at virtual 0, because no run changes its kind. */
function otherKindWords({ columns, inputs, since }: Extract<ComparisonOrder, { readonly kind: "settings" }>): string {
  const { mode } = inputs.config.cluster;
  if (since === "beginning" || !columns.some((column) => isOtherCluster(mode, column.mode))) return "";
  return COMPARED_KINDS[kindOfCluster({ mode })].others;
}

function description(order: ComparisonOrder | undefined, { columns }: Chosen): string {
  const how = "Your run waits meanwhile.";
  if (order === undefined) return how;
  if (order.kind === "runs") return `Two branches, from shortly before they part at ${formatClock(order.from)}. ${how}`;
  const since = order.since === "here" ? `from ${formatClock(order.from)} on` : "from the beginning";
  const what = columns === undefined ? "every mode" : "other settings";
  return `Seed ${order.inputs.config.seed}, the same commands, ${what} ${since}. ${otherKindWords(order)}${how}`;
}

/** The dialog for comparing runs: a person chooses them, they are computed, played together, and measured. */
export default function CompareDialog() {
  const open = useOpenRun();
  const [chosen, setChosen] = useState<Chosen>({ basis: "here" });
  const order = useOrder(open, chosen);
  const { state, cancel, again } = useComparison(order);
  const found = state.kind === "done" || state.kind === "computing" ? state.found : undefined;
  const [isForClass, setForClass] = useState(useView(({ presents }) => presents));
  const setUp = open === undefined ? "" : setUpWords(open, chosen);
  const choose = (next: Chosen) => {
    again();
    setChosen(next);
  };
  return (
    <DialogFrame title="Compare" description={isForClass ? undefined : description(order, chosen)} wide="page">
      {open === undefined || isForClass ? null : <FoldedChoices open={open} chosen={chosen} onChoose={choose} />}
      <Progress state={state} onCancel={cancel} onAgain={again} />
      <Button className="compare-audience" onClick={() => setForClass(!isForClass)}>
        {isForClass ? "Settings and details" : "Show to a class"}
      </Button>
      {found === undefined || isForClass ? null : <Outcome found={found} setUp={setUp} />}
      {isForClass && state.kind === "done" ? <ClassShow found={state.found} setUp={setUp} /> : null}
    </DialogFrame>
  );
}
