/**
 * The keys of a lesson: Enter for the next step, B for the previous one, digits for answers, X for "What if". They have
 * precedence over the other keys of the page.
 */

import { changeDrag } from "../../page/ownRun.ts";
import { playOf, sceneQuestion } from "../../store/course.ts";
import { afterDragPress } from "../../store/dragging.ts";
import { isOpening } from "../../store/presenting.ts";
import type { AppServices } from "../appContext.ts";
import { goOnwards } from "./onwards.ts";
import { giveAnswer, goBack, goOn } from "./playing.ts";
import { pressWhatIf } from "./whatIf.ts";

/** Selector of elements that handle all keys themselves while they have the focus. */
const OWN = "input, textarea, select, [role=menu], [role=listbox], [role=dialog], [role=alertdialog], [role=slider]";
/** Selector of elements that Enter presses while they have the focus. */
const PRESSABLE = "button, a[href], [role=button], [role=tab], summary";

/** The answer that a digit key gives to the open question; undefined if the key gives none. */
function guessOf(services: AppServices, digit: number): number | undefined {
  const state = services.store.getState();
  const play = playOf(state);
  const question = play === undefined || play.step !== "asking" ? undefined : sceneQuestion(play);
  if (question?.kind === "choose") return question.choices[digit - 1] === undefined ? undefined : digit - 1;
  if (question?.kind === "pick")
    return digit === 0 || state.replicas.some(({ replicaId }) => replicaId === digit) ? digit : undefined;
  return undefined;
}

/** Goes on. At a question with a scale it moves the focus there instead, where the next Enter gives the answer. */
function pressEnter(services: AppServices): void {
  const scale = document.querySelector<HTMLElement>(".course-act :is(input[type=range], [role=slider])");
  if (scale !== null) scale.focus();
  else if (playOf(services.store.getState())?.step === "over") goOnwards(services);
  else goOn(services);
}

/** Makes the keys of lessons work until the returned function is called. */
export function listenToCourseKeys(services: AppServices): () => void {
  const onKey = (event: KeyboardEvent) => {
    const focused = event.target instanceof Element ? event.target : undefined;
    if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey) return;
    // A number that was dragged has the focus, and needs only the arrows.
    const isOwn = focused?.closest(OWN) && (focused.closest(".drag-number") === null || event.key.startsWith("Arrow"));
    if (services.store.getState().dialog !== undefined || isOwn) return;
    const { singleKeys, dragging } = services.store.getState();
    // A person can turn off keys that are single letters, because speech input may press them by mistake (WCAG 2.1.4).
    if (event.key.length === 1 && !singleKeys) return;
    const take = (act: () => unknown) => {
      event.preventDefault();
      event.stopPropagation();
      if (!event.repeat) act();
    };
    const key = event.key.toLowerCase();
    if (!event.repeat && pressWhatIf(services, key)) return take(() => undefined);
    // While a chapter opens, the step is still that of the chapter before. A digit would select a replica.
    if (isOpening(services.store.getState())) return /^\d$/.test(key) ? take(() => undefined) : undefined;
    if (playOf(services.store.getState()) === undefined) return;
    if (key === "n" && dragging !== undefined && dragging.chosen.length > 1)
      return take(() => changeDrag(services, (one) => afterDragPress(one, "otherNumber")));
    if (event.key === "Enter" && !focused?.closest(PRESSABLE)) take(() => pressEnter(services));
    else if (key === "b") take(() => goBack(services));
    else if (/^\d$/.test(event.key)) {
      const guess = guessOf(services, Number(event.key));
      // Digits never select a replica here: the next Enter would open its menu, and another one kill it.
      take(() => guess !== undefined && giveAnswer(services, guess));
    }
  };
  window.addEventListener("keydown", onKey, true);
  return () => window.removeEventListener("keydown", onKey, true);
}
