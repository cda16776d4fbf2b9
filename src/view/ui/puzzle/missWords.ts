/** The reason why an attempt has missed its goal, in the terms of the number that it missed. */
import { nameOf } from "../../../base/ids.ts";
import { requiredCopies } from "../../../model/protocol/inForce.ts";
import type { Puzzle } from "../../../model/protocol/puzzle.ts";
import { meets, type Requirement } from "../../../model/protocol/requirement.ts";
import type { ReplicaSummary } from "../../store/runFacts.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { canSave, copiesOf, hasShop, type Situation, situationOf } from "../../words/situation.ts";
import { storyInStore } from "../../words/storeStory.ts";
import { storyOf } from "../../words/story.ts";
import { acknowledgesAtOnce, changes, copies, keepsEnough, namesOf } from "../../words/wording.ts";
import type { PuzzleAttempt } from "./attempts.ts";

/** A cluster at the end of an attempt, with the reading of the number that it missed. */
interface Ending {
  readonly situation: Situation;
  /** The server that led when the puzzle began. */
  readonly first: ReplicaSummary | undefined;
  readonly reading: number;
}

function fewLeaders({ situation: { leaders }, first }: Ending): string {
  if (leaders.length > 1) return `${namesOf(leaders)} lead now, but not for long enough.`;
  if (leaders.length === 0) return "Nobody leads now.";
  const who = namesOf(leaders);
  if (first === undefined || leaders[0]?.replicaId === first.replicaId) return `${who} is still the only leader.`;
  const before = nameOf(first.replicaId);
  return first.alive
    ? `${who} took over, but ${before} has stepped down. So only one leads.`
    : `${who} took over, but ${before} is down. A dead server does not lead.`;
}

function stillSaves({ situation }: Ending): string {
  const saver = situation.leaders.find((leader) => canSave(situation, leader) && hasShop(situation, leader));
  if (saver === undefined) return "Saving has stopped, but not for long enough.";
  return `${nameOf(saver.replicaId)} leads, and can get ${copies(copiesOf(situation, saver))}. That is enough to save.`;
}

/** The reason why a cluster has kept what it saved; empty if none stands out. */
function whyKept({ situation, first }: Ending): string {
  const { config } = situation;
  if (keepsEnough(config)) return `“Saved” waits for ${copies(requiredCopies(config))}, and that is a majority.`;
  if (first === undefined) return "";
  const who = nameOf(first.replicaId);
  if (!first.alive) return `${who} is down, and a dead server says “saved” to nobody.`;
  return hasShop(situation, first) ? "" : `${who} is cut off from the shops, so it says “saved” to nobody.`;
}

function fewLosses(ending: Ending): string {
  if (ending.reading > 0) return "Saved changes are lost, but too few.";
  const [leader] = ending.situation.leaders;
  const holds =
    leader === undefined ? "Nothing is lost." : `${nameOf(leader.replicaId)} leads, and has all that was saved.`;
  return `${holds} ${whyKept(ending)}`.trim();
}

function manyLosses({ situation: { leaders }, reading }: Ending): string | undefined {
  const [leader] = leaders;
  if (leader === undefined) return undefined;
  return `${nameOf(leader.replicaId)} leads now, and lacks ${changes(reading, "saved")}. Only the leader’s log counts.`;
}

/** The cause in a cluster with a leader, for a figure that has stayed too low or has grown too high. */
const CAUSES: ReadonlyMap<string, (ending: Ending) => string | undefined> = new Map([
  ["twoLeadersSeconds low", fewLeaders],
  ["unavailableSeconds low", stillSaves],
  ["writes.lost low", fewLosses],
  ["writes.lost high", manyLosses],
  ["reads.unanswered high", () => "Shops have searched, and no server has answered them in time."],
]);

function searchCause(wanted: string, { searches }: ViewState): string | undefined {
  const search = searches.at(-1);
  if (search === undefined) return undefined;
  if (search.answeredBy === undefined) return "The search has got no answer.";
  const server = nameOf(search.answeredBy);
  if (server !== wanted) return `${server} answered the search, and not ${wanted}.`;
  return search.missing.length > 0 ? undefined : `${server} answered before its shop had heard “saved”.`;
}

/** The cause of a missed requirement where the story of the run would not name it; otherwise undefined. */
function causeOf(missed: Requirement, reading: number, { from }: Puzzle, state: ViewState): string | undefined {
  const { store, verdicts, config, replicas, lanes } = state;
  if ("verdict" in missed) return verdicts.find(({ name }) => name === missed.verdict)?.message || undefined;
  const [, wanted] = /(r\d+)\.ownWritesFound$/.exec(missed.figure) ?? [];
  if (wanted !== undefined) return searchCause(wanted, state);
  if (config === undefined || config.cluster.mode === "leaderless") return undefined;
  const { cluster } = config;
  const miss = `${missed.figure} ${reading < (missed.least ?? reading) ? "low" : "high"}`;
  if (store === undefined) {
    const led = lanes.leaderships.findLast((leadership) => leadership.from < from);
    const first = replicas.find(({ replicaId }) => replicaId === led?.replicaId);
    return CAUSES.get(miss)?.({ situation: situationOf(state, cluster), first, reading });
  }
  if (miss === "writes.lost high") {
    const early = acknowledgesAtOnce(cluster) ? " Its leaders wait for no copy." : "";
    return `Shops heard “saved” for changes that the store no longer has.${early}`;
  }
  const waitsForAll = miss === "writes.acknowledged low" && cluster.mode === "synchronous";
  const isShort =
    !cluster.synchronousDegrades && store.shards.some((shard) => shard.copies.some(({ alive }) => !alive));
  return waitsForAll && isShort ? "A save waits for every copy now, also for those that are down." : undefined;
}

/** The reason why an attempt has failed: a rule that it broke, a cause, or the story of its run without suggestions. */
export function failureWords(puzzle: Puzzle, { moves, outcome, failure }: PuzzleAttempt, state: ViewState): string {
  if (outcome === undefined) return `The run could not be judged: ${failure}`;
  if (moves.length === 0 && state.lesson?.inputs.commands.length === 0) return "Without a move, nothing changes.";
  const causes = puzzle.goal.map((requirement, place) => {
    const reading = outcome.readings.at(-1)?.values[place];
    return meets(requirement, reading) ? undefined : causeOf(requirement, reading ?? 0, puzzle, state);
  });
  const { sentence, reason } = storyInStore(state) ?? storyOf(state);
  return outcome.foul ?? causes.find(Boolean) ?? `${sentence} ${reason}`;
}
