/** Renders the exercise screen into `phone.html`. */
import { createHtmlElement, renderIfChanged, requireElement } from "./dom.ts";
import type { ExerciseScreen } from "./exerciseScreen.ts";

function createSide(side: ExerciseScreen["cluster"][number], index: number): readonly Node[] {
  const members = side.map(({ name, role }) =>
    createHtmlElement("p", role, createHtmlElement("b", "", name), ` ${role}`),
  );
  const group = createHtmlElement("div", "", ...members);
  return index === 0 ? [group] : [createHtmlElement("span", "", "partition"), group];
}

export function renderExercise(
  screen: ExerciseScreen,
  onControl: () => void,
  onPractice: () => void,
  onAction: (actionIndex: number) => void,
): void {
  const { title, subtitle, figures, time, control, actions, footer } = screen;
  renderIfChanged(requireElement("exercise-words"), [title, subtitle], () => [
    createHtmlElement("h1", "", title),
    createHtmlElement("p", "quiet", subtitle),
  ]);
  renderIfChanged(requireElement("cluster"), screen.cluster, () => screen.cluster.flatMap(createSide));
  renderIfChanged(requireElement("figures"), figures, () =>
    figures.map(({ value, label }) => createHtmlElement("p", "", createHtmlElement("b", "", value), ` ${label}`)),
  );
  requireElement("passed").setAttribute("value", String(screen.elapsedFraction));
  renderIfChanged(requireElement("time"), time);
  const button = requireElement("control");
  renderIfChanged(button, control);
  button.toggleAttribute("data-dark", screen.isReady);
  button.setAttribute("aria-disabled", String(!screen.isReady && !screen.canPress));
  button.onclick = onControl;
  const practice = requireElement("practice");
  practice.setAttribute("aria-disabled", String(!screen.isReady));
  practice.onclick = onPractice;
  const list = requireElement("actions");
  renderIfChanged(list, actions, () =>
    actions.map((label) => createHtmlElement("li", "", createHtmlElement("button", "", label))),
  );
  for (const [index, action] of [...list.querySelectorAll("button")].entries()) {
    action.setAttribute("aria-pressed", String(index === screen.chosenIndex));
    // A disabled button would lose the focus.
    action.setAttribute("aria-disabled", String(!screen.canPress));
    action.onclick = () => onAction(index);
  }
  renderIfChanged(requireElement("exercise-foot"), footer);
  requireElement("exercise-foot").toggleAttribute("data-warns", screen.isWarning);
}
