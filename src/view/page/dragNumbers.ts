/** Computes the runs of a drag while a person reads, and shows the one whose values are chosen. */
import type { Micros } from "../../base/units.ts";
import { allChoices, startingChoice } from "../../data/scenarios/dragChoices.ts";
import { measuringScenes } from "../../data/scenarios/dragRuns.ts";
import type { Drag, PlanScenes, SceneTime } from "../../model/protocol/scene.ts";
import type { RunInputs } from "../../model/protocol/session.ts";
import { chosenOutcome, type DragChoice, type Dragging, previewKey, putBack } from "../store/dragging.ts";
import { attempt } from "./attempt.ts";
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

/** Replaces the open drag by what `change` makes of it. */
export function changeDrag({ store }: Pick<AppServices, "store">, change: (dragging: Dragging) => Dragging): void {
  const { dragging } = store.getState();
  if (dragging !== undefined) store.setState({ dragging: change(dragging) });
}

/** The choice that is needed most among those that are not computed: the one before, the chosen one, then the nearest. */
function mostNeeded(dragging: Dragging): DragChoice | undefined {
  const { drag, chosen, before = chosen, outcomes } = dragging;
  const distance = (choice: DragChoice) =>
    choice.reduce((sum, place, at) => sum + Math.abs(place - (chosen[at] ?? 0)), 0);
  const nearest = allChoices(drag.numbers).toSorted((one, other) => distance(one) - distance(other));
  return [before, chosen, ...nearest].find((choice) => outcomes[previewKey(dragging, choice)] === undefined);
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
      await session.preparePreview(key, inputs, at);
      if (givenUp.aborted) return;
      changeDrag(services, (dragging) => ({ ...dragging, outcomes: { ...dragging.outcomes, [key]: { at, values } } }));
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

/** Lets the numbers of `offer` be dragged, until the returned function is called. */
export function offerDrag(services: AppServices, offer: DragOffer): () => void {
  const { session, store } = services;
  const { drag, from } = offer;
  const start = startingChoice(drag.numbers);
  offers += 1;
  const id = offers;
  store.setState({ dragging: { id, drag, from, start, chosen: start, before: undefined, marked: 0, outcomes: {} } });
  let shown: string | undefined;
  const stop = store.subscribe(({ dragging, preview }, earlier) => {
    // The session has ended the preview, because a person has moved or changed the open run.
    if (preview === undefined && earlier.preview !== undefined && shown !== undefined) {
      shown = undefined;
      return changeDrag(services, putBack);
    }
    const isComputed = chosenOutcome(dragging) !== undefined;
    const wanted = dragging?.before && (isComputed ? previewKey(dragging, dragging.chosen) : shown);
    if (wanted === shown) return;
    shown = wanted;
    void attempt(services, () => session.showPreview(wanted));
  });
  const computing = new AbortController();
  void attempt(services, () => computeRuns(services, offer, id, computing.signal));
  return () => {
    computing.abort();
    if (store.getState().dragging?.id === id) store.setState({ dragging: undefined });
    stop();
  };
}
