/** What the failover drill knows about a run that was opened from its table. */
import type { ClientId, ReplicaId } from "../../base/ids.ts";
import type { Micros } from "../../base/units.ts";
import type { RunState } from "./runState.ts";

/** A time to which the large button advances. `label` is the button's text until then. */
export interface DrillMoment {
  readonly at: Micros;
  readonly label: string;
}

/** The longest wait of one client, which is the cell's outage. */
export interface CellOutage {
  readonly client: ClientId;
  readonly shard: number;
  readonly from: Micros;
  readonly to: Micros;
  /** The length as the cell shows it, such as "19 s". */
  readonly figure: string;
  readonly phases: readonly { readonly to: Micros; readonly text: string }[];
}

export interface WrongAnswer {
  readonly at: Micros;
  readonly shard: number;
  /** The name of the replica, or of its machine. */
  readonly member: string;
  readonly itemId: string;
  readonly flaw: "missing" | "deleted" | "outdated";
  readonly replicaId: ReplicaId;
  /** True if the answer leaves out the whole shard. */
  readonly isOmitted?: true;
  readonly onlyIsolated: boolean;
}

export interface DrillResult {
  /** The run's figures as a sentence. */
  readonly summary: string;
  readonly cause: string | undefined;
  /** The figures in a few words, for the headline at the end. */
  readonly headline: string;
  readonly outage: CellOutage | undefined;
  /** The names of the clients whose failed requests the drill leaves out. */
  readonly isolatedClients: readonly string[];
  /** In order. The last one is at `endsAt`. */
  readonly moments: readonly DrillMoment[];
  /** The run stops here, and the search panel shows the answer. */
  readonly wrongAnswer?: WrongAnswer | undefined;
  /** When the replicas stop differing after the fault; undefined if they agree at once, or never. */
  readonly agreesAt?: Micros | undefined;
  /** When the drill stops the writes, to wait for the replicas to agree. */
  readonly writesEndAt?: Micros | undefined;
  readonly endsAt: Micros;
}

interface Run {
  readonly scenario?: { readonly drillResult?: DrillResult | undefined } | undefined;
}

export interface RunWithHistory extends Run {
  readonly undoRuns: readonly Run[];
}

/**
 * The drill's result, for as long as it describes the run on the stage. Every change to the run, even a restart with
 * other settings, leaves an undo step with the same result.
 */
export function selectDrillResult({ scenario, undoRuns }: RunWithHistory): DrillResult | undefined {
  const result = scenario?.drillResult;
  return undoRuns.at(-1)?.scenario?.drillResult === result ? undefined : result;
}

/** The wrong answer, while the run stands at its time. */
export function selectShownWrongAnswer(
  state: RunWithHistory & Pick<RunState, "virtualNow" | "isPlaying">,
): WrongAnswer | undefined {
  const wrongAnswer = selectDrillResult(state)?.wrongAnswer;
  return !state.isPlaying && state.virtualNow === wrongAnswer?.at ? wrongAnswer : undefined;
}
