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
function canResume({ run, inputs: taken }: FollowResult, inputs: RunInputs, { at, stand }: CommitMark): boolean {
  const count = taken.commands.length;
  if (run.at > at || (stand !== null && run.totalEvents > stand.events)) return false;
  if ((inputs.commands[count]?.at ?? NEVER) < run.nextCommandAt) return false;
  return deepEqual(taken.config, inputs.config) && deepEqual(taken.commands, inputs.commands.slice(0, count));
}

/** Replays up to the mark, resuming `from` if it is given. */
function replayToMark(inputs: RunInputs, { at, commands, stand }: CommitMark, from?: Run): FollowResult {
  const dataset = datasetByName(inputs.config.workload.dataset);
  const run = from ?? createRun(inputs, dataset, PHONE_MONITORING);
  const moment: RunMoment = { at: micros(at), events: stand?.events, hash: stand?.hash };
  if (from === undefined || run.at < at || run.commands.length < commands) replay(inputs, dataset, moment, run);
  else stepToMoment(run, moment);
  if (stand === null) return { run, inputs, check: undefined };
  const found = [run.at, run.totalEvents, run.commands.length, run.hash()];
  return { run, inputs, check: deepEqual(found, [at, stand.events, commands, stand.hash]) ? "same" : "other" };
}

export class RunFollower {
  #log: { readonly link: string; readonly inputs: RunInputs } | undefined;
  #last: { readonly followed: FollowedRun; readonly following: FollowResult } | undefined;

  /** Takes the run to the mark, and not beyond. Throws if the link cannot be read. */
  follow(followed: FollowedRun): FollowResult {
    const last = this.#last;
    if (last !== undefined && deepEqual(last.followed, followed)) return last.following;
    // Clear the cache first, because a run that throws during replay cannot be resumed.
    this.#last = undefined;
    const { link, mark } = followed;
    const all = this.#decodeInputs(link);
    const inputs = { ...all, commands: all.commands.slice(0, mark.commands) };
    const from = last !== undefined && canResume(last.following, inputs, mark) ? last.following.run : undefined;
    const first = replayToMark(inputs, mark, from);
    const following = first.check === "other" ? replayToMark(inputs, mark) : first;
    this.#last = { followed, following };
    return following;
  }

  #decodeInputs(link: string): RunInputs {
    if (this.#log?.link !== link) {
      const read = readLink(link);
      if (!read.ok) throw new Error(read.problem);
      this.#log = { link, inputs: read.content.inputs };
    }
    return this.#log.inputs;
  }
}
