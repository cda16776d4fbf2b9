// Reduces the searches of real runs and simulated trials to the same few figures, for the scoring rule.
import { assertDefined } from "../../../src/base/assert.ts";
import { timeBetween, toSeconds } from "../../../src/base/units.ts";
import type { TrialSearches } from "../../../src/drill/drillTypes.ts";
import type { SearchVerdict } from "../../../src/drill/searches/searchTypes.ts";
import type { RealSearches, Restart } from "../rig/layout.ts";
import { type Harm, type RunHarm, summarizePredictedHarm, summarizeRealHarm } from "./harm.ts";

type HarmKind = "outage" | "wrong" | "disagreement";
type RunHarms = Readonly<Record<HarmKind, RunHarm>>;
type SharedVerdict = Omit<SearchVerdict, "spans">;
export type SimulatedSearches = Omit<TrialSearches, "scenario">;

export interface SearchFigures extends Readonly<Record<HarmKind, Harm>> {
  /** The largest share of the items that an answer lacked. */
  readonly missingShare: number;
  /** True if answers were wrong, but in every run only for isolated clients. */
  readonly onlyIsolated: boolean;
}

export interface PredictedSearchFigures extends SearchFigures {
  /** True if the disagreement is endless only because of a warning about real servers. */
  readonly isAgreementWithdrawn: boolean;
  /** True if anti-entropy made the repair with some seed, so that its time depends on the phase of a timer. */
  readonly isTimerDriven: boolean;
}

export interface RealSearchFigures extends SearchFigures {
  /** The most of any run, because a run stops early only if its outcome is known. */
  readonly watchedSeconds: number;
  /** The most of any run. */
  readonly unsearchableItems: number;
}

interface SearchedRun {
  readonly searches?: RealSearches | undefined;
  readonly restarts?: readonly Restart[] | undefined;
}

function toHarm(seconds: number | null): RunHarm {
  return { recovery: seconds === null ? "never" : "alone", seconds: seconds ?? 0 };
}

function readSimulatedHarms(searches: SimulatedSearches): RunHarms {
  const { recovery, outageSeconds, wrongSeconds, agreementSeconds, spans, faultAt, repairAt, endsAt } = searches;
  const wrongEnds = spans.flatMap(({ state, to }) =>
    state === "wrong" ? toSeconds(to ?? endsAt) - toSeconds(repairAt) : [],
  );
  const beyondFault = Math.max(0, outageSeconds - toSeconds(timeBetween(faultAt, repairAt)));
  return {
    outage: { recovery, seconds: outageSeconds, untilSeconds: beyondFault },
    wrong: { ...toHarm(wrongSeconds), untilSeconds: Math.max(0, ...wrongEnds) },
    disagreement: { ...toHarm(agreementSeconds), untilSeconds: agreementSeconds ?? 0 },
  };
}

/** Real times from the repair include the last server's start, whereas a simulated server serves at once. */
function readRealHarms(searches: RealSearches, startSeconds: number): RunHarms {
  const { recovery, outageSeconds, wrongSeconds, agreementSeconds, watchedSeconds, spans } = searches;
  const sinceStart = (seconds: number): number => Math.max(0, seconds - startSeconds);
  const withWatch = (harm: RunHarm, isFinal: boolean): RunHarm =>
    harm.recovery === "never"
      ? { ...harm, untilSeconds: isFinal ? Number.POSITIVE_INFINITY : sinceStart(watchedSeconds) }
      : harm;
  // The rig stops watching early if waiting cannot help: a server has exited, or all give the same wrong answer.
  const hasExited = spans.some(({ state, to }) => state === "down" && to === null);
  return {
    outage: withWatch({ recovery, seconds: outageSeconds }, hasExited),
    wrong: withWatch(toHarm(wrongSeconds), hasExited || agreementSeconds !== null),
    disagreement: withWatch(toHarm(agreementSeconds && sinceStart(agreementSeconds)), hasExited),
  };
}

function summarize(verdicts: readonly SharedVerdict[], summarizeHarm: (kind: HarmKind) => Harm): SearchFigures {
  const wrong = verdicts.filter(({ wrongSeconds }) => wrongSeconds !== 0);
  return {
    outage: summarizeHarm("outage"),
    wrong: summarizeHarm("wrong"),
    disagreement: summarizeHarm("disagreement"),
    missingShare: Math.max(
      ...verdicts.map(({ worstAnswer: { missing, expected } }) => missing / Math.max(1, expected)),
    ),
    onlyIsolated: wrong.length > 0 && wrong.every(({ onlyIsolated }) => onlyIsolated),
  };
}

export function summarizeRealSearches(runs: readonly SearchedRun[]): RealSearchFigures {
  const read = ({ searches }: SearchedRun): RealSearches => assertDefined(searches, "the searches of every run");
  const verdicts = runs.map(read);
  const harms = runs.map((run) => readRealHarms(read(run), run.restarts?.at(-1)?.startSeconds ?? 0));
  return {
    ...summarize(verdicts, (kind) => summarizeRealHarm(harms.map((run) => run[kind]))),
    watchedSeconds: Math.max(...verdicts.map(({ watchedSeconds }) => watchedSeconds)),
    unsearchableItems: Math.max(...verdicts.map(({ unsearchableItems }) => unsearchableItems)),
  };
}

export function summarizePredictedSearches(
  trialsByRun: readonly (readonly SimulatedSearches[])[],
): PredictedSearchFigures {
  const verdicts = trialsByRun.flat();
  const harms = trialsByRun.map((trials) => trials.map(readSimulatedHarms));
  const differing = verdicts.filter(({ agreementSeconds }) => agreementSeconds === null);
  return {
    ...summarize(verdicts, (kind) => summarizePredictedHarm(harms.map((trials) => trials.map((one) => one[kind])))),
    isAgreementWithdrawn: differing.length > 0 && differing.every(({ onlyRealDiffer }) => onlyRealDiffer),
    isTimerDriven: verdicts.some(({ causes }) => causes.ending === "antiEntropy"),
  };
}
