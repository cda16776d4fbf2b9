/** The cost of a change of members, which is said before a person makes it. */
import type { ReplicaId } from "../../base/ids.ts";
import { withCapital } from "../../base/wording.ts";
import type { ClusterConfig } from "../../model/protocol/config.ts";
import { votersAmong } from "../store/roster.ts";
import type { ReplicaSummary } from "../store/runFacts.ts";
import { answerShare, mayDie, mustAnswer, numberWord } from "./wording.ts";

/** A change of the voters: so many new ones, which run, and these that leave. */
export interface Regrouping {
  readonly joining: number;
  readonly leaving: readonly ReplicaId[];
}

/** Two sentences about the group after a change: how many must answer, and how many may die. */
export function costOf(
  config: ClusterConfig,
  replicas: readonly ReplicaSummary[],
  { joining, leaving }: Regrouping,
): string {
  const before = votersAmong(replicas);
  const staying = before.filter(({ replicaId }) => !leaving.includes(replicaId));
  const upOf = (voters: readonly ReplicaSummary[]) => voters.filter(({ alive }) => alive).length;
  const [total, up] = [staying.length + joining, upOf(staying) + joining];
  const needed = mustAnswer(config, total);
  const share = answerShare(total, needed);
  if (up < needed) return `${share} Only ${numberWord(up)} would be up.`;
  const isSame = up - needed === upOf(before) - mustAnswer(config, before.length);
  return `${share} ${withCapital(mayDie(up - needed))}${isSame ? ", as now" : ""}.`;
}
