/** Pulling a replica away from the others: where that is possible, the gesture with its words, and the same in the menu. */
import type { ReplicaId } from "../../../base/ids.ts";
import { type Micros, ZERO } from "../../../base/units.ts";
import type { Frame } from "../../../model/protocol/frame.ts";
import { DISTANCES, givenDistance, type Pull, wayToOthers } from "../../layout/distances.ts";
import { giveCommand } from "../../page/giveCommand.ts";
import { isAsking, whyHeld } from "../../store/course.ts";
import { duration } from "../../store/format.ts";
import { votersAmong } from "../../store/roster.ts";
import type { ViewState } from "../../store/viewStore.ts";
import type { AppServices } from "../appContext.ts";
import { pullDrag } from "../behaviours/pullDrag.ts";
import type { DragStage } from "../behaviours/stageDrag.ts";
import { dragWords } from "../draw/draftFigure.ts";
import { show } from "../draw/svg.ts";
import { type MenuGroup, ordering } from "./menuEntry.ts";

/** The reason why no replica of this run can be pulled away; undefined if they can. */
function whyFixed({ store, config }: ViewState): string | undefined {
  if (store !== undefined) return "In a store of shards the machines stay where they are.";
  return config?.cluster.regions.length
    ? "These servers stand in regions. The settings have their distances."
    : undefined;
}

/** The latency from a replica to the nearest other one after a pull, such as "53 ms". */
function wayWords(frame: Frame, pull: Pull): string {
  const voters = votersAmong(frame.replicas).map(({ replicaId }) => replicaId);
  return duration(wayToOthers(frame, pull, voters));
}

/** The menu entries that move a replica by one step. One that a file has sent away can always come nearer. */
export function distanceEntries(replicaId: ReplicaId, state: ViewState, frame: Frame | undefined): MenuGroup {
  const voters = votersAmong(state.replicas);
  if (frame === undefined || voters.length < 2) return [];
  const now = state.replicas.find((one) => one.replicaId === replicaId)?.conditions.distance ?? ZERO;
  const mayLeave = whyFixed(state) === undefined && voters.some((one) => one.replicaId === replicaId);
  const entry = (id: string, name: string, distance: Micros | undefined): MenuGroup => {
    if (distance === undefined) return [];
    const way = wayWords(frame, { replicaId, distance });
    return [ordering(id, `${name}: ${way}`, { kind: "distance", replicaId, extra: distance })];
  };
  return [
    ...entry("further", "Further away", mayLeave ? DISTANCES.find((one) => one > now) : undefined),
    ...entry(
      "nearer",
      "Nearer",
      DISTANCES.findLast((one) => one < now),
    ),
  ];
}

/** Distance in units of the stage from the edge of a disc to the middle of the words. */
const WORDS_AWAY = 24;

/**
 * Lets a person pull the replicas of a stage, which `redraw` draws. The returned function gives the pull that a frame is
 * drawn with.
 */
export function pulling(services: AppServices, stage: DragStage, redraw: () => void) {
  const { store, frames } = services;
  const { surface, layout } = stage;
  const words = dragWords(surface);
  let pull: Pull | undefined;

  const showPull = (next: Pull | undefined) => {
    pull = next;
    redraw();
    const [now, frame] = [layout(), frames.latest];
    const held = next?.hand && now?.replicas.find(({ replicaId }) => replicaId === next.replicaId);
    surface.toggleAttribute("data-pulling", held !== undefined);
    show(words.element, held !== undefined);
    if (next === undefined || held === undefined || now === undefined || frame === undefined) return;
    // The words stand above the disc, where no finger covers them.
    const away = now.sizes.reach + WORDS_AWAY;
    const at = { x: held.x, y: held.y - away > WORDS_AWAY ? held.y - away : held.y + away };
    words.say(`${wayWords(frame, next)} to the next server`, at, now.size);
  };

  pullDrag(stage, {
    onTake: (replicaId) => {
      const state = store.getState();
      const why = whyFixed(state) ?? (isAsking(state) ? whyHeld(state) : undefined);
      if (why !== undefined) state.notify(why);
      return why === undefined && frames.latest !== undefined ? givenDistance(frames.latest, replicaId) : undefined;
    },
    onPull: showPull,
    onDrop: async (dropped) => {
      showPull(dropped);
      const isTaken = await giveCommand(services, {
        kind: "distance",
        replicaId: dropped.replicaId,
        extra: dropped.distance,
      });
      if (!isTaken && pull === dropped) showPull(undefined);
    },
  });

  return (frame: Frame): Pull | undefined => {
    // A replica that was let go keeps its new place until the run has the command.
    if (pull !== undefined && pull.hand === undefined && givenDistance(frame, pull.replicaId) === pull.distance) {
      pull = undefined;
    }
    return pull;
  };
}
