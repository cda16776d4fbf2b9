/**
 * Replays the lecturer's run on a phone. The share link supplies the commands, and a mark says how far to replay them.
 * The follower never runs past the mark. If the history changes, it replays from the start.
 */
import { deepEqual } from "../../base/equality.ts";
import { micros, NEVER } from "../../base/units.ts";
import type { CommitMark, FollowedRun } from "../../data/classroom/classMessages.ts";
import { datasetByName } from "../../data/datasets/dataset.ts";
import { readLink } from "../../data/link/link.ts";
import type { Run } from "../../model/cluster/run.ts";
import { stepToMoment } from "../../model/cluster/runMoment.ts";
import { createRun, replay } from "../../model/history/replay.ts";
import { type MonitorOptions, PAGE_MONITORING } from "../../model/observers/monitor.ts";
import type { RunInputs, RunMoment } from "../../model/protocol/session.ts";

/** A phone shows neither guarantees nor recall, so it saves the work of computing them. */
const PHONE_MONITORING: MonitorOptions = { ...PAGE_MONITORING, verdicts: false, recall: false };

export interface FollowResult {
  readonly run: Run;
  /** The inputs, limited to the commands applied so far. */
  readonly inputs: RunInputs;
  /** Whether this run matches the lecturer's. Undefined during playback. A mismatch is confirmed by a second replay. */
  readonly check: "same" | "other" | undefined;
}

/** True if the existing run is a prefix of the run up to the mark. */
function canResume({ run, inputs: previous }: FollowResult, inputs: RunInputs, { at, stand }: CommitMark): boolean {
  const count = previous.commands.length;
  if (run.at > at || (stand !== null && run.totalEvents > stand.events)) return false;
  if ((inputs.commands[count]?.at ?? NEVER) < run.nextCommandAt) return false;
  return deepEqual(previous.config, inputs.config) && deepEqual(previous.commands, inputs.commands.slice(0, count));
}

/** Replays up to the mark, resuming `from` if it is given. */
function replayToMark(inputs: RunInputs, { at, commands, stand }: CommitMark, from?: Run): FollowResult {
  const dataset = datasetByName(inputs.config.workload.dataset);
  const run = from ?? createRun(inputs, dataset, PHONE_MONITORING);
  const moment: RunMoment = { at: micros(at), eventCount: stand?.events, hash: stand?.hash };
  if (from === undefined || run.at < at || run.commands.length < commands) replay(inputs, dataset, moment, run);
  else stepToMoment(run, moment);
  if (stand === null) return { run, inputs, check: undefined };
  const fingerprint = [run.at, run.totalEvents, run.commands.length, run.hash()];
  return { run, inputs, check: deepEqual(fingerprint, [at, stand.events, commands, stand.hash]) ? "same" : "other" };
}

export class RunFollower {
  #log: { readonly link: string; readonly inputs: RunInputs } | undefined;
  #lastResult: { readonly followedRun: FollowedRun; readonly result: FollowResult } | undefined;

  /** Takes the run to the mark, and not beyond. Throws if the link cannot be read. */
  follow(followedRun: FollowedRun): FollowResult {
    const lastResult = this.#lastResult;
    if (lastResult !== undefined && deepEqual(lastResult.followedRun, followedRun)) return lastResult.result;
    // Clear the cache first, because a run that throws during replay cannot be resumed.
    this.#lastResult = undefined;
    const { link, mark } = followedRun;
    const decoded = this.#decodeInputs(link);
    const inputs = { ...decoded, commands: decoded.commands.slice(0, mark.commands) };
    const from =
      lastResult !== undefined && canResume(lastResult.result, inputs, mark) ? lastResult.result.run : undefined;
    const firstAttempt = replayToMark(inputs, mark, from);
    const result = firstAttempt.check === "other" ? replayToMark(inputs, mark) : firstAttempt;
    this.#lastResult = { followedRun, result };
    return result;
  }

  #decodeInputs(link: string): RunInputs {
    if (this.#log?.link !== link) {
      const linkResult = readLink(link);
      if (!linkResult.ok) throw new Error(linkResult.problem);
      this.#log = { link, inputs: linkResult.content.inputs };
    }
    return this.#log.inputs;
  }
}
