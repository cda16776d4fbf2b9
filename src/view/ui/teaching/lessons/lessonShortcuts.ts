/**
 * Keyboard shortcuts in a lesson: Enter for next, B for back, digits for answers and X for the sandbox. They take
 * precedence over the global shortcuts.
 */

import {
  answerLessonQuestion,
  goToNextLessonStep,
  goToPreviousLessonStep,
} from "../../../controllers/lessons/lessonPlayback.ts";
import { isLessonLoading } from "../../../store/lessons/lectureState.ts";
import { getSceneQuestion, selectLessonProgress } from "../../../store/lessons/lessonProgress.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";
import { openNextLesson } from "./lessonNavigation.ts";
import { handleSandboxKey } from "./sandbox.ts";

/** Selector of elements that handle all keys themselves while they have the focus. */
const KEY_CONSUMER_SELECTOR =
  "input, textarea, select, [role=menu], [role=listbox], [role=dialog], [role=alertdialog], [role=slider]";
/** Selector of elements that Enter presses while they have the focus. */
const PRESSABLE_SELECTOR = "button, a[href], [role=button], [role=tab], summary";

/** The answer that a digit key gives to the open question; undefined if the key gives none. */
function digitToGuess(services: AppServices, digit: number): number | undefined {
  const state = services.store.getState();
  const progress = selectLessonProgress(state);
  const question = progress === undefined || progress.step !== "asking" ? undefined : getSceneQuestion(progress);
  if (question?.kind === "choose") return question.choices[digit - 1] === undefined ? undefined : digit - 1;
  if (question?.kind === "pick")
    return digit === 0 || state.replicas.some(({ replicaId }) => replicaId === digit) ? digit : undefined;
  return undefined;
}

/** Advances the lesson. If the question has a slider, focuses it instead, so that the next Enter submits the answer. */
function pressEnter(services: AppServices): void {
  const scale = document.querySelector<HTMLElement>(".lesson-actions :is(input[type=range], [role=slider])");
  if (scale !== null) scale.focus();
  else if (selectLessonProgress(services.store.getState())?.step === "over") openNextLesson(services);
  else void goToNextLessonStep(services);
}

/** Returns a function that removes the shortcuts. */
export function installLessonShortcuts(services: AppServices): () => void {
  const onKey = (event: KeyboardEvent) => {
    const focused = event.target instanceof Element ? event.target : undefined;
    if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey) return;
    // A what-if value or a slider in a diagram consumes only the arrow keys.
    const isOwn =
      focused?.closest(KEY_CONSUMER_SELECTOR) &&
      (focused.closest(".what-if-number, .diagram [role=slider]") === null || event.key.startsWith("Arrow"));
    if (services.store.getState().dialog !== undefined || isOwn) return;
    const { hasSingleKeyShortcuts, whatIf } = services.store.getState();
    // Users can disable single-key shortcuts, because speech input may trigger them by mistake (WCAG 2.1.4).
    if (event.key.length === 1 && !hasSingleKeyShortcuts) return;
    const handle = (act: () => unknown) => {
      event.preventDefault();
      event.stopPropagation();
      if (!event.repeat) act();
    };
    const key = event.key.toLowerCase();
    if (!event.repeat && handleSandboxKey(services, key)) return handle(() => undefined);
    // While a lesson loads, the step still belongs to the previous lesson. Swallow digits, which would select a
    // replica.
    if (isLessonLoading(services.store.getState())) return /^\d$/.test(key) ? handle(() => undefined) : undefined;
    if (selectLessonProgress(services.store.getState()) === undefined) return;
    if (key === "n" && whatIf !== undefined && whatIf.chosen.length > 1)
      return handle(() => services.store.getState().pressWhatIfKey("otherNumber"));
    if (event.key === "Enter" && !focused?.closest(PRESSABLE_SELECTOR)) handle(() => pressEnter(services));
    else if (key === "b") handle(() => goToPreviousLessonStep(services));
    else if (/^\d$/.test(event.key)) {
      const guess = digitToGuess(services, Number(event.key));
      // Digits never select a replica here: the next Enter would open its menu, and another one kill it.
      handle(() => guess !== undefined && answerLessonQuestion(services, guess));
    }
  };
  window.addEventListener("keydown", onKey, true);
  return () => window.removeEventListener("keydown", onKey, true);
}
