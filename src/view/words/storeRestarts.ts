/** The story of a store while all its machines restart in turns. */

import type { StoreFrame } from "../../model/protocol/frame.ts";
import { machineName, RESTART_PATIENCE } from "../../model/protocol/shards.ts";
import { list, shortTime } from "../store/format.ts";
import type { MachineSummary } from "../store/wholeStore.ts";
import type { Story } from "./shape.ts";
import { giving } from "./steps.ts";
import { awayWords, fittingReason } from "./storeAway.ts";
import { isCutFromSources, type StoreScene } from "./storeScene.ts";
import { AT_REAL_SPEED, looking, mending } from "./storeSteps.ts";
import { hasOrHave, numberWord } from "./wording.ts";

type Restarts = NonNullable<StoreFrame["restarts"]>;

/** The button that ends a restart of all machines after the present turn; none if that turn is the last. */
function callingOff({ open }: Restarts, label: string): Pick<Story, "more"> {
  return open.length === 0 ? {} : { more: giving(label, { kind: "cancelOrder" }) };
}

/** True while the next turn of a restart waits for the machines of the last one. */
function isCatchingUp({ open, turn, phase }: Restarts): boolean {
  return phase === "catchesUp" && open.length > 0 && turn.length > 0;
}

/** True while no turn begins because each would stop a shard. */
function isSparing({ open, phase }: Restarts): boolean {
  return phase === "spares" && open.length > 0;
}

/** One sentence on how far a restart of all machines is. */
function turnWords(restarts: Restarts): string {
  const { open, turn } = restarts;
  const who = turn.length > 3 ? `${numberWord(turn.length)} machines` : list(turn.map(machineName));
  if (isSparing(restarts)) return "The restart waits: a further turn would stop a shard.";
  if (turn.length === 0) return open.length === 0 ? "The restart is called off." : "The restart begins.";
  if (isCatchingUp(restarts)) return `The restart waits until ${who} ${hasOrHave(turn)} caught up.`;
  return `The restart ${open.length === 0 ? "ends with" : "has come to"} ${who}.`;
}

/** The story while all machines restart and all shards can save. */
export function restarting(scene: StoreScene, restarts: Restarts): Story {
  const { store, dead, paused, machines, facts } = scene;
  const hasTurn = ({ id }: Pick<MachineSummary, "id">) => restarts.turn.includes(id);
  const awaited = {
    dead: dead.filter(hasTurn),
    paused: paused.filter(hasTurn),
    store: isCutFromSources(scene, restarts.turn) ? store : { ...store, cuts: [] },
  };
  const catchingUp = isCatchingUp(restarts) ? mending({ ...scene, ...awaited }) : undefined;
  const remedy = isSparing(restarts) ? mending(scene) : catchingUp;
  const away = awayWords(scene);
  const told = {
    sentence: remedy === undefined ? "The machines restart in turns." : "The restart of all machines is held up.",
    reason: fittingReason(away === "" ? "" : `${away}.`, turnWords(restarts)),
    ...callingOff(restarts, "Call off"),
  };
  if (remedy !== undefined) {
    const note = `After ${shortTime(RESTART_PATIENCE)} of waiting it is given up.`;
    return { ...told, question: "How can it go on?", step: remedy, note };
  }
  if ((facts.playbackRate ?? 1) < 1) return { ...told, question: "Do all shards go on?", step: AT_REAL_SPEED };
  return { ...told, question: "How does it look in there?", step: looking(machines.find(hasTurn)?.shards[0] ?? 0) };
}

/** Another story, with a line on the restart of all machines if there is one. */
export function withRestarts(story: Story, restarts: Restarts | undefined): Story {
  if (restarts === undefined) return story;
  const note = fittingReason(story.note ?? "", turnWords(restarts));
  return { ...story, note, ...callingOff(restarts, "Call off the restart") };
}
