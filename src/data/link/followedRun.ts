/**
 * Lets phones replay the lecturer's run. The link acts as a replicated log, and the commit mark says how much of it to
 * apply.
 */

import { ZERO } from "../../base/units.ts";
import type { RunConfig } from "../../model/protocol/config/config.ts";
import { findFeatureGap } from "../../model/protocol/config/features.ts";
import { isImportedDataset } from "../../model/protocol/dataset.ts";
import type { RunInputs, RunProgress } from "../../model/protocol/session.ts";
import type { CommitMark } from "../classroom/classMessages.ts";
import { MAX_FOLLOWED_EVENTS } from "../classroom/limits.ts";
import { clearScriptMarks } from "../scenarios/actions/scriptedCommands.ts";
import { linkFragment } from "./link.ts";
import { createPausedRunContent } from "./runContent.ts";

/** The link to the beginning of a run, without lesson, branches or view. It changes only when the inputs do. */
export function createPhoneRunLink(inputs: RunInputs): string {
  return linkFragment(createPausedRunContent(clearScriptMarks(inputs), ZERO));
}

export function toCommitMark({ at, commandCount, eventCount, hash }: RunProgress, isPlaying: boolean): CommitMark {
  return { at, commands: commandCount, stand: isPlaying ? null : { events: eventCount, hash } };
}

/** Returns the reason to show to the lecturer, or undefined if phones can replay the run. */
export function whyPhonesCannotFollow(config: RunConfig, events: number): string | undefined {
  const featureGap = findFeatureGap("phoneRuns", config);
  if (featureGap !== undefined)
    return featureGap.cause === "sharded" ? "this cluster is sharded" : "they cannot simulate this cluster";
  if (isImportedDataset(config.workload.dataset)) return "they do not have the imported vectors";
  return events > MAX_FOLLOWED_EVENTS ? "this run is too long for them to simulate" : undefined;
}
