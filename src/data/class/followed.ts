/** The lecturer's run as phones follow it: the link is their log, and the mark says how much of it is committed. */
import { ZERO } from "../../base/units.ts";
import type { RunConfig } from "../../model/protocol/config.ts";
import { isLoaded } from "../../model/protocol/dataset.ts";
import type { RunInputs, RunProgress } from "../../model/protocol/session.ts";
import { plainContent } from "../link/content.ts";
import { linkFragment } from "../link/link.ts";
import { withoutMarks } from "../scenarios/script.ts";
import type { RunMark } from "./classMessages.ts";
import { MOST_FOLLOWED_EVENTS } from "./limits.ts";

/** The link to the beginning of a run, without lesson, branches or view. It changes only when the inputs do. */
export function linkToFollow(inputs: RunInputs): string {
  return linkFragment(plainContent(withoutMarks(inputs), ZERO));
}

export function runMarkOf({ at, commands, events, hash }: RunProgress, isPlaying: boolean): RunMark {
  return { at, commands, stand: isPlaying ? null : { events, hash } };
}

/** The reason why phones do not follow a run that has had so many events; undefined if they do. */
export function whyNotFollowed({ shards, workload }: RunConfig, events: number): string | undefined {
  if (shards !== undefined) return "this is a store of shards";
  if (isLoaded(workload.dataset)) return "they do not have the loaded vectors";
  return events > MOST_FOLLOWED_EVENTS ? "this run would take them too long" : undefined;
}
