/** A follower of the lecturer's run: the link is its log, and the mark says how far the log is committed. */
import { isSame } from "../../base/equality.ts";
import { micros, NEVER } from "../../base/units.ts";
import type { FollowedRun, RunMark } from "../../data/class/classMessages.ts";
import { datasetByName } from "../../data/dataset.ts";
import { readLink } from "../../data/link/link.ts";
import type { Run } from "../../model/cluster/run.ts";
import { newRun, replay } from "../../model/history/replay.ts";
import type { RunInputs } from "../../model/protocol/session.ts";

export interface Following {
  readonly run: Run;
  /** The inputs with the commands that the run has taken. */
  readonly inputs: RunInputs;
  /** The comparison with the lecturer's run; undefined while that plays. "other" has been computed twice. */
  readonly check: "same" | "other" | undefined;
}

/** True if the way to `mark` leads through the point at which the run stands. */
function leadsOn({ run, inputs: taken }: Following, inputs: RunInputs, { at, stand }: RunMark): boolean {
  const count = taken.commands.length;
  if (run.at > at || (stand !== null && run.event > stand.events)) return false;
  if ((inputs.commands[count]?.at ?? NEVER) < run.nextCommandAt) return false;
  return isSame(taken.config, inputs.config) && isSame(taken.commands, inputs.commands.slice(0, count));
}

/** Computes a run up to `mark`: from the beginning, or from where `from` stands. */
function computed(inputs: RunInputs, { at, commands, stand }: RunMark, from?: Run): Following {
  const dataset = datasetByName(inputs.config.workload.dataset);
  const run = from ?? newRun(inputs, dataset);
  if (from === undefined || run.at < at || run.commands.length < commands) replay(inputs, dataset, micros(at), run);
  if (stand === null) return { run, inputs, check: undefined };
  // After a single step the lecturer's run stands between two events of one instant.
  replay(inputs, dataset, { event: stand.events }, run);
  // A step may also have taken a message to a dead replica, which changes the hash and is not counted as an event.
  while (run.hash() !== stand.hash && run.event === stand.events && run.dueAt <= at) run.step();
  const found = [run.at, run.event, run.commands.length, run.hash()];
  return { run, inputs, check: isSame(found, [at, stand.events, commands, stand.hash]) ? "same" : "other" };
}

export class LinkFollower {
  #log: { readonly link: string; readonly inputs: RunInputs } | undefined;
  #last: { readonly followed: FollowedRun; readonly following: Following } | undefined;

  /** Takes the run to the mark, and not beyond. Throws if the link cannot be read. */
  follow(followed: FollowedRun): Following {
    const last = this.#last;
    if (last !== undefined && isSame(last.followed, followed)) return last.following;
    // A run that throws on its way is of no further use.
    this.#last = undefined;
    const { link, mark } = followed;
    const all = this.#inputsOf(link);
    const inputs = { ...all, commands: all.commands.slice(0, mark.commands) };
    const from = last !== undefined && leadsOn(last.following, inputs, mark) ? last.following.run : undefined;
    const first = computed(inputs, mark, from);
    const following = first.check === "other" ? computed(inputs, mark) : first;
    this.#last = { followed, following };
    return following;
  }

  #inputsOf(link: string): RunInputs {
    if (this.#log?.link !== link) {
      const read = readLink(link);
      if (!read.ok) throw new Error(read.problem);
      this.#log = { link, inputs: read.content.inputs };
    }
    return this.#log.inputs;
  }
}
