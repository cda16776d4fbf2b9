/** Puts the result of a search into words, for the page and the terminal alike. */
import { capitalize, formatList, plural } from "../../base/formatText.ts";
import { formatClock, formatDuration } from "../../base/formatTime.ts";
import { nameOf } from "../../base/ids.ts";
import type { Micros } from "../../base/units.ts";
import type { Command } from "../protocol/commands.ts";
import type { OutcomeCauses } from "../protocol/events/outcomeCauses.ts";
import { GUARANTEE_TITLES } from "../protocol/guarantees/verdict.ts";
import { partsOfRequest } from "../protocol/replication/log.ts";
import type { ActionCandidate } from "./actionCandidates.ts";
import { type Episode, MAX_EPISODE_REACH } from "./episode.ts";
import { type Candidate, isAction, type Trial } from "./experiment.ts";
import { LOSS, type Outcome } from "./outcome.ts";

interface SearchResult {
  readonly outcome: Outcome;
  readonly episode: Episode;
  /** Each cause, with the replay of the run without it. */
  readonly findings: readonly (readonly [Candidate, Trial])[];
  readonly end: Micros;
  readonly replayCount: number;
  /** The writes that were lost in the episode, and whether the victim is still waiting for its rollback. */
  readonly lostCount: number;
  readonly isPending: boolean;
  readonly candidateLimit: number;
  readonly untestedCount: number;
}

/** The clauses that need no value. A `#` stands for the replica. */
const CLAUSES: Partial<Record<Command["kind"], string>> = {
  crash: "# was killed",
  wipe: "the disk of # was wiped",
  pause: "# was paused",
  slow: "# was slow",
  refuseWrites: "# rejected writes and fell behind",
  distance: "# was far away",
  corrupt: "a record on # was corrupted",
  promote: "# was promoted by force",
  transfer: "leadership was transferred to #",
  timeOut: "# timed out early",
  isolate: "# was isolated",
  removeReplica: "# was removed",
  replaceReplica: "# was replaced",
  forceNewCluster: "# was forced to form a new cluster",
  crashController: "the controller was killed",
  pauseController: "the controller was paused",
  addReplica: "a replica was added",
  changeMembers: "the members were changed",
  restartAll: "a rolling restart began",
  cancelOrder: "a membership change was cancelled",
  backup: "a backup was taken",
  restoreBackup: "a backup was restored",
  setGameDay: "random faults were on",
  setNetwork: "the network's quality was changed",
  setTimings: "the timeouts were changed",
  setCosts: "the processing and disk times were changed",
  setSearchIndex: "the search index was changed",
};

function describeAction({ command, leader }: ActionCandidate): string {
  const name =
    "replicaId" in command ? `${command.replicaId === leader ? "the leader " : ""}${nameOf(command.replicaId)}` : "";
  switch (command.kind) {
    case "partition": {
      const group = command.groups.find((members) => leader !== undefined && members.includes(leader));
      const others = (group ?? command.groups[0] ?? []).filter((member) => member !== leader).map(nameOf);
      const names = group && leader !== undefined ? [`the leader ${nameOf(leader)}`, ...others] : others;
      return `a partition separated ${formatList(names)} from the rest`;
    }
    case "cut":
    case "setLink":
      return `the link from ${nameOf(command.from)} to ${nameOf(command.to)} was ${command.kind === "cut" ? "disconnected" : "changed"}`;
    case "clock":
      if (command.offset === 0) return `the clock of ${name} ran ${command.drift > 0 ? "fast" : "slow"}`;
      return `the clock of ${name} was ${formatDuration(Math.abs(command.offset))} ${command.offset > 0 ? "ahead" : "behind"}`;
    case "disk":
      return `the disk of ${name} ${command.lies ? "lied about syncing" : "was slow"}`;
    case "message":
      return `a message was ${{ drop: "dropped", duplicate: "duplicated", delay: "delayed" }[command.action.kind]}`;
    default:
      return CLAUSES[command.kind]?.replace("#", name) ?? "a setting was changed";
  }
}

function describeOutcome({ outcome: { guarantee, victim }, findings, lostCount, isPending }: SearchResult): string {
  const read = victim === undefined ? "" : `${nameOf(partsOfRequest(victim).client)}'s read`;
  if (guarantee === "FreshReads" && read !== "") return `${read} was stale`;
  if (guarantee !== LOSS) return `${read === "" ? "This run" : read} violated “${GUARANTEE_TITLES[guarantee]}”`;
  // The writes that are lost even without one of the causes have other causes.
  const otherCount = Math.max(0, ...findings.map(([, { hasOutcome, lost }]) => (hasOutcome ? 0 : lost)));
  const count = Math.max(1, lostCount - otherCount);
  return `${plural(count, "write")} ${isPending ? "will be" : count === 1 ? "was" : "were"} lost`;
}

function describeTrial({ guarantee, victim }: Outcome, trial: Trial): string {
  const { hasOutcome, isAnswered, lost, failed, timedOut } = trial;
  const losses = (noun: string): string => `${plural(lost, noun)} ${lost === 1 ? "is" : "are"}`;
  const verb = failed === timedOut ? ["times out", "time out"] : ["fails", "fail"];
  const failures = failed === 0 ? "" : `, and ${plural(failed, "write")} ${verb[failed === 1 ? 0 : 1]}`;
  if (guarantee === LOSS && hasOutcome) return `${losses("write")} still lost`;
  if (guarantee === LOSS) return `${lost === 0 ? "nothing lost" : `only ${losses("other write")} lost`}${failures}`;
  if (hasOutcome) return guarantee === "FreshReads" ? "the read is still stale" : "the violation remains";
  if (victim !== undefined && !isAnswered) return `the read gets no answer${failures}`;
  return `${guarantee === "FreshReads" ? "the read is not stale" : "no violation"}${failures}`;
}

function summarize(result: SearchResult): string {
  const clauses = result.findings.map(([cause]) => (isAction(cause) ? describeAction(cause) : cause.text));
  const outcome = describeOutcome(result);
  if (clauses.length === 0) return `${outcome}, and none of the changes that were tried prevents it.`;
  if (clauses.length === 1) return `${outcome} because ${clauses[0]}.`;
  const count = ["two", "three", "four", "five"][clauses.length - 2];
  if (count === undefined) return `${outcome} because ${clauses.length} things came together.`;
  return `${outcome} because ${count} things came together: ${clauses.slice(0, -1).join(", ")}, and ${clauses.at(-1)}.`;
}

export function describeCauses(result: SearchResult): Omit<OutcomeCauses, "end" | "victim"> {
  const { outcome, episode, findings, end, replayCount, candidateLimit, untestedCount } = result;
  const caveats = [
    findings.some(([, { hasOutcome }]) => hasOutcome) &&
      `${findings.every(([, { hasOutcome }]) => hasOutcome) ? "No" : "Not every"} single change helps, because other faults or settings of this run have the same effect.`,
    untestedCount > 0 &&
      `The search reached its limit of ${candidateLimit} candidates, and left ${plural(untestedCount, "action")} untested.`,
    episode.isCutShort &&
      `The search reached its limit of ${formatDuration(MAX_EPISODE_REACH)} before the outcome. Earlier causes may be missing.`,
  ];
  return {
    summary: summarize(result),
    causes: findings.map(([cause, trial]) => ({
      text: capitalize(isAction(cause) ? `at ${formatClock(cause.at)}, ${describeAction(cause)}` : cause.text),
      command: cause.index,
      option: isAction(cause) ? undefined : `cluster.${cause.option}`,
      finding: `${isAction(cause) ? "Without it" : `With ${cause.remedy}`}: ${describeTrial(outcome, trial)}.`,
      inputs: trial.inputs,
    })),
    caveats: caveats.filter((caveat) => caveat !== false),
    method: `Tested with ${plural(replayCount, "replay")} from ${formatClock(episode.start)} to ${formatClock(end)}. The result describes this run, and is no general rule.`,
  };
}
