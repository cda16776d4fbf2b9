/** Finds a set of causes that together produce an outcome, and of which each is necessary. */
import { assertDefined } from "../../base/assert.ts";
import { type Micros, micros, minTime, NEVER, ZERO } from "../../base/units.ts";
import { restartTrace } from "../observers/following/dormantTrace.ts";
import { buildFollowedItem } from "../observers/following/followedFrame.ts";
import { createItemTrace, MAX_REMEMBERED_STEPS } from "../observers/following/itemTrace.ts";
import { ItemTracer } from "../observers/following/itemTracer.ts";
import { StepLog } from "../observers/following/stepLog.ts";
import { monitorOf } from "../observers/monitor.ts";
import { computeLosses } from "../observers/writes/lostWrites.ts";
import type { OutcomeCauses } from "../protocol/events/outcomeCauses.ts";
import { describeCauses } from "./causeText.ts";
import { type Episode, findEpisode } from "./episode.ts";
import { type Candidate, Experiment, isAction, type Trial } from "./experiment.ts";
import { LOSS, type Outcome } from "./outcome.ts";
import type { Replayer, Work } from "./replayer.ts";

const MAX_CANDIDATES = 24;

/** Keeps the settings and the last actions before the outcome. Returns the latest first. */
function chooseCandidates({ candidates }: Experiment, isEarly: (index: number) => boolean): readonly Candidate[] {
  const [settings, actions] = [candidates.filter((candidate) => !isAction(candidate)), candidates.filter(isAction)];
  const earlyActions = actions.filter(({ index }) => isEarly(index)).reverse();
  const chosen = [...settings, ...earlyActions, ...actions.slice(earlyActions.length)].slice(0, MAX_CANDIDATES);
  return candidates.filter((candidate) => chosen.includes(candidate)).reverse();
}

/** Removes every candidate without which the outcome remains. One removal can make another possible, so it repeats. */
function* minimise(experiment: Experiment, candidates: readonly Candidate[]): Work<readonly Candidate[]> {
  // If several sets of causes would do, the candidates whose removal helps least should go first.
  const harmLeft = new Map<Candidate, number>();
  for (const candidate of candidates) {
    const { hasOutcome, lost } = yield* experiment.run([candidate]);
    harmLeft.set(candidate, hasOutcome ? 1 + lost : 0);
  }
  const order = candidates.toSorted((a, b) => (harmLeft.get(b) ?? 0) - (harmLeft.get(a) ?? 0));
  const removed: Candidate[] = [];
  for (let countBefore = -1; countBefore < removed.length; ) {
    countBefore = removed.length;
    for (const candidate of order)
      if (!removed.includes(candidate) && (yield* experiment.run([...removed, candidate])).hasOutcome)
        removed.push(candidate);
  }
  return candidates.filter((candidate) => !removed.includes(candidate));
}

/** Traces the victim from its request on. For a read or a resurrection, it adds the write that should have won. */
function* traceVictim(
  replayer: Replayer,
  outcome: Outcome,
  episode: Episode,
  end: Micros,
): Work<OutcomeCauses["victim"]> {
  const id = outcome.itemId ?? episode.watcher.readItemId;
  if (id === undefined) return undefined;
  const { state: before } = yield* replayer.restore(outcome.guarantee === LOSS ? episode.start : outcome.at);
  const { write } = monitorOf(before).truth.latestById.get(id) ?? {};
  const earlierWrite = outcome.guarantee !== LOSS || write?.requestId === outcome.victim ? write : undefined;
  const sentBy =
    (earlierWrite?.acknowledgedAt ?? episode.watcher.endedAt ?? NEVER) - before.config.workload.clientTimeout;
  const run = yield* replayer.restore(micros(Math.max(ZERO - 1, Math.min(episode.start, sentBy))));
  const chosenRequests = [outcome.victim ?? [], earlierWrite?.requestId ?? []].flat();
  const trace = { ...restartTrace(createItemTrace(id), run.state), chosenRequests };
  const tracer = new ItemTracer(run, id, () => [], {
    trace,
    log: new StepLog(),
    period: { start: NEVER, frozen: undefined },
  });
  yield* replayer.advance(run, end);
  const steps = tracer.listSteps({ id, limit: MAX_REMEMBERED_STEPS }, end);
  return { steps, item: buildFollowedItem(run.state, tracer.read(), 0, end) };
}

/** Undefined if the run does not have the outcome before `now`. The run must have no shards. */
export function* findCauses(replayer: Replayer, outcome: Outcome, now: Micros): Work<OutcomeCauses | undefined> {
  const episode = yield* findEpisode(replayer, outcome, now);
  if (episode === undefined) return undefined;
  const { commands } = replayer.timeline.inputs;
  const experiment = new Experiment(replayer, outcome, episode, yield* replayer.restore(episode.start));
  // A controller can bring a doomed write back.
  if (!(yield* experiment.run([])).hasOutcome) return undefined;
  const candidates = chooseCandidates(
    experiment,
    (index) => assertDefined(commands[index], "a command").at < episode.outcomeAt,
  );
  const causes = (yield* minimise(experiment, candidates)).toSorted((a, b) => (a.index ?? -1) - (b.index ?? -1));
  const findings: (readonly [Candidate, Trial])[] = [];
  for (const cause of causes) findings.push([cause, yield* experiment.run([cause])]);
  const { state } = episode.run;
  const description = describeCauses({
    ...{ outcome, episode, findings, end: experiment.end, replayCount: replayer.replayCount },
    lostCount: experiment.countSinceStart(episode.run).lost,
    isPending: computeLosses(state, monitorOf(state)).pending.some(({ requestId }) => requestId === outcome.victim),
    candidateLimit: MAX_CANDIDATES,
    untestedCount: experiment.candidates.length - candidates.length,
  });
  const victimEnd =
    outcome.guarantee === LOSS ? minTime(now, micros(Math.max(episode.end, outcome.at + 1))) : episode.outcomeAt;
  return { ...description, end: experiment.end, victim: yield* traceVictim(replayer, outcome, episode, victimEnd) };
}
