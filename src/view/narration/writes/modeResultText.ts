/** Says what happened to the writes of each replication mode. */

import { plural } from "../../../base/formatText.ts";
import type { ModeResult } from "../../../model/protocol/writes/modeCounts.ts";
import { MODE_TITLES } from "../../store/clusterKind.ts";
import { formatCount, formatList } from "../../store/format.ts";
import { type ModeFacts, rankOtherModes, selectComparedModes } from "../../store/writes/modeResults.ts";
import { describeFailures, formatOutcomes, listWriteOutcomes } from "../requests/counterText.ts";
import type { StoryContext } from "../storyContext.ts";
import { MAX_REASON_CHARS } from "../storyPhrases.ts";
import type { Story } from "../storyTypes.ts";

/** For example "Quorum mode lost nothing, with 12 writes unknown." */
function summarizeMode(result: ModeResult): string {
  const { mode, lost, atRisk } = result;
  const name = `${MODE_TITLES[mode]} mode`;
  const [outcome] = formatOutcomes(listWriteOutcomes(result.failures, 1), lost > 0 ? "write" : undefined);
  if (lost === 0 && atRisk > 0)
    return `${name} ${result.isRecorded ? "had" : "has"} ${plural(atRisk, "write")} at risk.`;
  return `${name} lost ${lost === 0 ? "nothing" : plural(lost, "write")}${outcome === undefined ? "" : `, with ${outcome}`}.`;
}

/** The current mode's result as a headline, with the other modes' results below it. Undefined without a comparison. */
export function compareModes(facts: ModeFacts): Pick<Story, "headline" | "reason"> | undefined {
  const modes = selectComparedModes(facts);
  const current = modes.at(-1);
  if (current === undefined) return undefined;
  const summaries = rankOtherModes(modes).map(summarizeMode);
  const firstTwo = summaries.slice(0, 2).join(" ");
  return {
    headline: summarizeMode(current),
    reason: firstTwo.length <= MAX_REASON_CHARS ? firstTwo : (summaries[0] ?? ""),
  };
}

/** Reports the replay that a switch has made, until the user's next command. The counters may leave it out. */
export function describeReplay({ state, history }: StoryContext): string | undefined {
  const change = state.currentBranch?.modeSwitch;
  if (change?.replayed === undefined || state.virtualNow < change.at) return undefined;
  if ((history.executedCommands.at(-1)?.event.at ?? 0) > change.at) return undefined;
  const countingNote =
    selectComparedModes(state).at(-1)?.replay === "excluded" ? " Later faults are counted separately." : "";
  return `In a replay of all the earlier faults, ${summarizeMode(change.replayed).toLowerCase()}${countingNote}`;
}

/** Sums up the experiment that a heal has ended. A restart has its own story, unless an earlier mode lost writes. */
export function compareModesAfterRepair(context: StoryContext): Pick<Story, "headline" | "reason"> | undefined {
  const { state, history } = context;
  const last = history.executedCommands.at(-1)?.command.kind;
  const hasEnded = last === "heal" || (last === "restart" && attributeLosses(state, "lost") !== undefined);
  const change = state.currentBranch?.modeSwitch;
  // The replay of one fault with a quorum has its own story, and the verdict compares the modes.
  const isQuorumReplay =
    change?.to === "quorum" && change.replayed === undefined && state.modeResults?.at(-1)?.mode === "quorum";
  if (!hasEnded || isQuorumReplay) return undefined;
  const reason = describeReplay(context);
  return reason === undefined ? compareModes(state) : { headline: "The run was replayed in the new mode.", reason };
}

/** Names the modes that acknowledged the writes with this `lossKind`. Undefined if all belong to the current mode. */
export function attributeLosses({ modeResults = [] }: ModeFacts, lossKind: "lost" | "atRisk"): string | undefined {
  const lossy = modeResults.filter((mode) => mode[lossKind] > 0);
  const [first, second] = lossy;
  if (first === undefined || first === modeResults.at(-1)) return undefined;
  const subject = second === undefined && first[lossKind] === 1 ? "It was" : "They were";
  return `${subject} acknowledged in ${formatList(lossy.map(({ mode }) => mode))} mode.`;
}

/** For example "asynchronous mode", if all lost writes belong to modes other than the current one. */
export function nameEarlierLossModes({ modeResults = [] }: ModeFacts): string | undefined {
  const lossy = modeResults.filter(({ lost, atRisk }) => lost + atRisk > 0);
  if (lossy.length === 0 || lossy.at(-1) === modeResults.at(-1)) return undefined;
  return lossy.length === 1 ? `${lossy[0]?.mode} mode` : "an earlier mode";
}

/** Every figure of a mode, for its tooltip and the list of guarantees. */
export function describeModeResult({
  mode,
  acknowledged,
  lost,
  atRisk,
  failures,
  replay,
  isRecorded,
}: ModeResult): string {
  return [
    `${MODE_TITLES[mode]} mode acknowledged ${plural(acknowledged, "write")} in time, and lost ${lost === 0 ? "none" : formatCount(lost)}.`,
    atRisk > 0 ? `${isRecorded ? plural(atRisk, "was", "were") : plural(atRisk, "is", "are")} at risk.` : [],
    `Unsuccessful: ${describeFailures(failures) ?? "none."}`,
    replay === undefined ? [] : `The replay of the faults from before the switch to this mode is ${replay}.`,
    isRecorded ? "These figures were recorded before the run was replayed in another mode." : [],
  ]
    .flat()
    .join(" ");
}
