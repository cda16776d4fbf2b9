/** Computes the runs of a drag while a person reads, and shows the one whose values are chosen. */

import { earlier, type Micros } from "../../base/units.ts";
import { allChoices, startingChoice } from "../../data/scenarios/dragChoices.ts";
import { measuringScenes } from "../../data/scenarios/dragRuns.ts";
import type { ChronicleSpan } from "../../model/protocol/chronicle.ts";
import type { Drag, PlanScenes, SceneTime } from "../../model/protocol/scene.ts";
import type { RunInputs } from "../../model/protocol/session.ts";
import { MOST_WAY_EVENTS } from "../layout/messageWay.ts";
import { chosenOutcome, type DragChoice, type Dragging, movedDrag, previewKey } from "../store/dragging.ts";
import { isWholePicture } from "../store/interfaceState.ts";
import type { ViewState } from "../store/viewStore.ts";
import { attempt } from "./attempt.ts";
import { changeDrag, putNumbersBack } from "./ownRun.ts";
import type { AppServices } from "./services.ts";

/** A drag on the open run. */
export interface DragOffer {
  readonly drag: Drag;
  /** The instants between which the results are measured, and the end of the time in which `until` is looked for. */
  readonly from: Micros;
  readonly until: SceneTime;
  readonly end: Micros;
  /** The run with the values of `choice`, made from the inputs of the open run. */
  readonly inputsOf: (open: RunInputs, choice: DragChoice) => RunInputs;
}

let offers = 0;

/** The choice that is needed most among those that are not computed: the one before, the chosen one, then the nearest. */
function mostNeeded(dragging: Dragging): DragChoice | undefined {
  const { drag, chosen, before = chosen, outcomes } = dragging;
  const distance = (choice: DragChoice) =>
    choice.reduce((sum, place, at) => sum + Math.abs(place - (chosen[at] ?? 0)), 0);
  const nearest = allChoices(drag.numbers).toSorted((one, other) => distance(one) - distance(other));
  return [before, chosen, ...nearest].find((choice) => outcomes[previewKey(dragging, choice)] === undefined);
}

/** The span for a picture of messages. A question may stop the run during its scripted write: the span then begins with that. */
function spanFor({ commands, config }: RunInputs, from: Micros, to: Micros): ChronicleSpan {
  const last = commands.findLast(({ at, command }) => command.kind === "write" && at <= to)?.at ?? from;
  return { from: config.workload.writesPerSecond === 0 ? earlier(from, last) : from, to, limit: MOST_WAY_EVENTS };
}

async function computeRuns(services: AppServices, offer: DragOffer, id: number, givenUp: AbortSignal): Promise<void> {
  const { session, store, planMany } = services;
  const { inputs: open } = await session.inputs();
  const scenes = measuringScenes(offer.drag, offer.from, offer.until);
  const next = () => {
    const { dragging } = store.getState();
    return dragging?.id === id ? mostNeeded(dragging) : undefined;
  };
  const work = async (plan: PlanScenes) => {
    for (let choice = next(); choice !== undefined; choice = next()) {
      const [key, inputs] = [previewKey({ id }, choice), offer.inputsOf(open, choice)];
      // A run whose outcome never comes is shown at its end, without results.
      const { at = offer.end, provided: values = [] } = (await plan(inputs, scenes, offer.end)).at(-1) ?? {};
      const span = offer.drag.picture === "messages" ? spanFor(inputs, offer.from, at) : undefined;
      await session.preparePreview(key, inputs, at, span);
      if (givenUp.aborted) return;
      const outcome = { at, values, span };
      changeDrag(services, (dragging) => ({ ...dragging, outcomes: { ...dragging.outcomes, [key]: outcome } }));
    }
  };
  try {
    if (!givenUp.aborted) await planMany(open.config.workload.dataset, work, givenUp);
  } catch (error) {
    if (givenUp.aborted) return;
    // Numbers whose runs never come would stay in the sentence without an answer.
    store.setState({ dragging: undefined });
    throw error;
  }
}

/** True when the page shows something that is about the open run only, and so cannot follow a number. */
function isCovered({ dialog, picture, store }: ViewState): boolean {
  return dialog !== undefined || (isWholePicture(picture) && store === undefined);
}

/** Lets the numbers of `offer` be dragged, until the returned function is called. */
export function offerDrag(services: AppServices, offer: DragOffer): () => void {
  const { session, store } = services;
  const { drag } = offer;
  const start = startingChoice(drag.numbers);
  let id = 0;
  let computing: AbortController | undefined;
  const begin = (dragging: Omit<Dragging, "id" | "outcomes">) => {
    computing?.abort();
    computing = new AbortController();
    const { signal } = computing;
    offers += 1;
    id = offers;
    store.setState({ dragging: { ...dragging, id, outcomes: {} } });
    void attempt(services, () => computeRuns(services, offer, id, signal));
  };
  begin({ drag, start, chosen: start, before: undefined, marked: 0 });
  let shown: string | undefined;
  const show = async (key: string | undefined) => {
    shown = key;
    const isKept = await session.showPreview(key);
    const { dragging } = store.getState();
    // The session forgets its previews when a run is opened, as by undo.
    if (!isKept && shown === key && dragging?.id === id) begin(dragging);
  };
  const stop = store.subscribe((_, before) => {
    // An earlier listener may have changed the state again.
    const state = store.getState();
    const { dragging, preview, why } = state;
    // The session has ended the preview, because a person has moved or changed the open run.
    if (preview === undefined && before.preview !== undefined && shown !== undefined) {
      shown = undefined;
      return putNumbersBack(services);
    }
    if (movedDrag(state) !== undefined && isCovered(state)) {
      return isCovered(before) && state.dialog === undefined ? state.showPicture("stage") : putNumbersBack(services);
    }
    // The event of a question belongs to the run in which it was asked.
    if (preview !== before.preview && why !== undefined) state.askWhy(undefined);
    const isComputed = chosenOutcome(dragging) !== undefined;
    const wanted = dragging?.before && (isComputed ? previewKey(dragging, dragging.chosen) : shown);
    if (wanted !== shown) void attempt(services, () => show(wanted));
  });
  return () => {
    computing?.abort();
    if (store.getState().dragging?.id === id) store.setState({ dragging: undefined });
    stop();
  };
}
