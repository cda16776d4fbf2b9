/** The time that a save takes since the last change of a run, and before it, from the writes that the run has made. */

import { type Micros, ZERO } from "../../base/units.ts";
import type { WriteSample } from "../../model/protocol/frame.ts";
import type { ClientSummary } from "../store/runFacts.ts";
import type { StoryScene } from "./scene.ts";

/** The time for which some shops waited for a save. Each number is that of one save; undefined without such a save. */
export interface SaveTimes {
  readonly now: Micros | undefined;
  readonly before: Micros | undefined;
}

/** Number of saves of which the middle one is told. Later ones change nothing, so that the words stand still. */
const SAVES = 3;

function middleOf(saves: readonly WriteSample[]): Micros | undefined {
  return saves.map(({ latency }) => latency).sort((a, b) => a - b)[Math.floor((saves.length - 1) / 2)];
}

/** The times of the first saves that `shops` began after the last command or election, and of their last ones before it. */
export function saveTimes({ facts, past }: StoryScene, shops: readonly ClientSummary[]): SaveTimes {
  const changed = past.done.at(-1)?.event.at ?? ZERO;
  const elected = past.events.findLast(({ fact }) => fact.kind === "becameLeader")?.at ?? ZERO;
  // The list of writes goes on beyond the instant that is shown, if a person went back.
  const shown = past.events.at(-1)?.at ?? ZERO;
  const before: WriteSample[] = [];
  const since: WriteSample[] = [];
  for (const save of facts.lanes.writes) {
    if (save.at > shown || since.length === SAVES) break;
    if (!shops.some(({ clientId }) => clientId === save.client)) continue;
    if (save.at <= changed) before.push(save);
    else if (save.at - save.latency >= Math.max(changed, elected)) since.push(save);
  }
  return { now: middleOf(since), before: middleOf(before.slice(-SAVES)) };
}
