/** Says why a run had its outage and its loss, with the names of the database's own settings. */

import { capitalize, formatCount, formatList, plural } from "../base/formatText.ts";
import { groupBy } from "../base/groupBy.ts";
import { timeBetween, toSeconds } from "../base/units.ts";
import type { FailureId } from "../data/databases/failures.ts";
import type { Preset } from "../data/databases/presets.ts";
import { listRows, type OptionPath } from "../data/databases/settings/settingTable.ts";
import { replicasToAcknowledge } from "../model/protocol/config/effectiveConfig.ts";
import { mayDropAllFollowers } from "../model/protocol/replication/quorumRules.ts";
import type { LossGroup, OutagePhase, PhaseKind } from "../model/protocol/requests/causes.ts";
import { type CauseContext, explainUnsafeWrites, LOSS_WORDING, PHASE_WORDING, type Reason } from "./causeWording.ts";
import { configOfSetup } from "./clusterSetup.ts";
import { nameController } from "./controllerText.ts";
import type { CellResult, DrillColumn, FailureTrial } from "./drillTypes.ts";
import { FAILURES, restartsOnlyCopy } from "./failureTable.ts";
import { presetOfSetup, shortenOptionPath } from "./setupChanges.ts";

/** A phase enters the sentence if it takes this share of the outage. The bar shows the others. */
const NOTABLE_SHARE = 0.25;
const MIN_VISIBLE_SECONDS = 0.05;

/** An option that a cause blames, with the names under which the sentence mentions it. */
export interface BlamedOption {
  readonly of: "outage" | "loss" | "searches";
  readonly path: OptionPath;
  /** Empty if the database has no setting for the option. */
  readonly names: readonly string[];
}

export interface LabelledPhase extends OutagePhase {
  readonly seconds: number;
  readonly label: string;
}

export interface TrialExplanation {
  /** One sentence each for the outage, the lost writes and the lost items; undefined if the run has none of these. */
  readonly cause: string | undefined;
  readonly blamed: readonly BlamedOption[];
  /** In order. Their seconds add up to the run's `writeOutageSeconds`. */
  readonly phases: readonly LabelledPhase[];
  readonly losses: readonly (LossGroup & { readonly label: string })[];
}

interface Sentence {
  readonly text: string;
  readonly blamed: readonly BlamedOption[];
}

function findBlamed(
  subject: BlamedOption["of"],
  { options = [] }: Reason,
  preset: Preset | undefined,
): readonly BlamedOption[] {
  const rows = listRows(...(preset?.database.settings.groups ?? []));
  const namedOptions = options.map((path) => ({
    of: subject,
    path,
    names: preset
      ? rows.filter((row) => row.optionPaths.includes(path)).map(({ name }) => name)
      : [shortenOptionPath(path)],
  }));
  return [namedOptions.find(({ names }) => names.length > 0) ?? namedOptions[0] ?? []].flat();
}

export function stateReason(subject: BlamedOption["of"], reason: Reason, preset: Preset | undefined): Sentence {
  const blamed = findBlamed(subject, reason, preset);
  // A name such as "client" or "replicas" would only repeat a word of the clause.
  const names = formatList(
    blamed.flatMap((option) => option.names).filter((name) => !reason.clause.split(/\W/).includes(name)),
  );
  return { text: names === "" ? reason.clause : `${reason.clause} (${names})`, blamed };
}

function join(parts: readonly Sentence[], joint: string): Sentence {
  return { text: parts.map(({ text }) => text).join(joint), blamed: parts.flatMap(({ blamed }) => blamed) };
}

function measurePhases(phases: readonly OutagePhase[]): number {
  return phases.reduce((sum, { from, to }) => sum + timeBetween(from, to), 0);
}

/** The phases of the kinds that take most of the outage, in order. */
function groupMainPhases({ outage }: FailureTrial): ReturnType<typeof groupBy<OutagePhase>> {
  const phases = outage?.phases ?? [];
  const groups = groupBy(phases, ({ kind }) => kind);
  const minLength = Math.min(NOTABLE_SHARE * measurePhases(phases), Math.max(...groups.map(measurePhases)));
  return groups.filter((group) => measurePhases(group) >= minLength);
}

function explainOutage(trial: FailureTrial, context: CauseContext, preset: Preset | undefined): readonly Sentence[] {
  const state = (kind: PhaseKind): Sentence => stateReason("outage", PHASE_WORDING[kind](context), preset);
  const mainKinds = groupMainPhases(trial).map(([{ kind, alongside }]) => [kind, ...alongside]);
  if (mainKinds.length === 0) return [];
  // A longer wait can cover the restart, but removing that wait would not remove the outage.
  if (restartsOnlyCopy(trial.failure, context) && !mainKinds.flat().includes("replicaRestart"))
    mainKinds.unshift(["replicaRestart"]);
  const { text, blamed } = join(
    mainKinds.map((kinds) => join(kinds.map(state), ", and ")),
    "; then ",
  );
  const { closesConnections, victim } = FAILURES[trial.failure];
  const isNoticed =
    trial.outage?.phases.some(({ kind }) => kind === "disconnect") && closesConnections && victim === "leader";
  return [{ text: isNoticed ? `the controller noticed the crash at once, but ${text}` : text, blamed }];
}

function explainLoss(trial: FailureTrial, context: CauseContext, preset: Preset | undefined): readonly Sentence[] {
  const { losses, figures } = trial;
  if (losses.length === 0) return [];
  const events = losses
    .toSorted((a, b) => a.from - b.from)
    .map(({ kind, writes }) => LOSS_WORDING[kind].clause(plural(writes, "write")));
  const reasons = losses.flatMap(({ kind }) => LOSS_WORDING[kind].because?.(context) ?? []);
  const sentences = groupBy(reasons, ({ clause }) => clause).map(([reason]) => stateReason("loss", reason, preset));
  const { text, blamed } = join(sentences, " and ");
  const lateCount = figures.lostInTime === 0 ? "all" : formatCount(figures.lostAfterTimeout);
  const timing =
    figures.lostAfterTimeout === 0 ? "" : `; ${lateCount} of these acknowledgements came after the client’s timeout`;
  return [{ text: `${events.join(", and ")}${text === "" ? "" : `, because ${text}`}${timing}`, blamed }];
}

function explainLostItems({ initialItems: { lost, total } }: FailureTrial): readonly Sentence[] {
  const text = `the data is gone: ${formatCount(lost)} of the ${formatCount(total)} initial items ${lost === 1 ? "is" : "are"} on no replica any more`;
  return lost === 0 ? [] : [{ text, blamed: [] }];
}

/** A pause between two of the client's writes splits a phase, although the same obstacle remains. */
function joinPhases(phases: readonly LabelledPhase[]): readonly LabelledPhase[] {
  const joinedPhases: LabelledPhase[] = [];
  for (const phase of phases) {
    const last = joinedPhases.at(-1)?.kind === phase.kind ? joinedPhases.pop() : undefined;
    joinedPhases.push(
      last ? { ...last, to: phase.to, seconds: Number((last.seconds + phase.seconds).toFixed(6)) } : phase,
    );
  }
  return joinedPhases;
}

function createContext(failure: FailureId, { setup, testedSetup }: DrillColumn): CauseContext {
  return {
    ...configOfSetup(testedSetup),
    failure: FAILURES[failure],
    controllerName: nameController(presetOfSetup(setup)),
  };
}

/** Why a failure that lost nothing could have; undefined if it could not, or if the reason is not that writes stay on one replica. */
export function explainRisk(
  { worst, risks }: CellResult,
  column: DrillColumn,
): Pick<TrialExplanation, "cause" | "blamed"> | undefined {
  const context = createContext(worst.failure, column);
  const needsSecondCopy = risks.includes("failover") || risks.includes("isolation") || risks.includes("diskLoss");
  const acknowledgesAlone =
    replicasToAcknowledge(context.cluster) === 1 ||
    (risks.includes("isolation") && mayDropAllFollowers(context.cluster));
  if (!needsSecondCopy || !acknowledgesAlone) return undefined;
  const { text, blamed } = stateReason("loss", explainUnsafeWrites(context), presetOfSetup(column.setup));
  return { cause: `No write was lost in these runs, but the newest ones can be, because ${text}.`, blamed };
}

export function explainTrial(trial: FailureTrial, column: DrillColumn): TrialExplanation {
  const [context, preset] = [createContext(trial.failure, column), presetOfSetup(column.setup)];
  const sentences = [
    ...explainOutage(trial, context, preset),
    ...explainLoss(trial, context, preset),
    ...explainLostItems(trial),
  ];
  const phases = joinPhases(
    (trial.outage?.phases ?? []).map((phase) => ({
      ...phase,
      seconds: toSeconds(timeBetween(phase.from, phase.to)),
      label: PHASE_WORDING[phase.kind](context).label,
    })),
  );
  const last = phases.at(-1);
  return {
    cause: sentences.map(({ text }) => `${capitalize(text)}.`).join(" ") || undefined,
    blamed: sentences.flatMap(({ blamed }) => blamed),
    phases:
      trial.recovery === "never" && last
        ? phases.with(-1, { ...last, label: `${last.label}, until the run ended` })
        : phases,
    losses: trial.losses.map((loss) => ({ ...loss, label: LOSS_WORDING[loss.kind].label })),
  };
}

/** Leaves out the phases that would be shown as 0.0 s. */
export function listVisiblePhases({ phases }: TrialExplanation): readonly LabelledPhase[] {
  return joinPhases(phases.filter(({ seconds }) => seconds >= MIN_VISIBLE_SECONDS));
}

/** Such as "28.8 s waiting for the failover timeout". */
export function formatPhase({ seconds, label }: LabelledPhase): string {
  return `${seconds.toFixed(1)} s ${label}`;
}

/** The worst run, and the slowest run if the cell shows its outage and that outage has another cause. */
export function listExplainedRuns({ worst, slowest }: CellResult): readonly FailureTrial[] {
  const explainedKinds = groupMainPhases(worst).map(([{ kind }]) => kind);
  const hasOtherCause = groupMainPhases(slowest).some(([{ kind }]) => !explainedKinds.includes(kind));
  return hasOtherCause || slowest.recovery !== worst.recovery ? [worst, slowest] : [worst];
}

/** The cause of a cell's outage and loss; undefined if it has neither. */
export function describeCause(result: CellResult, column: DrillColumn): string | undefined {
  const causes = listExplainedRuns(result).flatMap((trial) => explainTrial(trial, column).cause ?? []);
  return causes.join(" In another run: ") || undefined;
}
