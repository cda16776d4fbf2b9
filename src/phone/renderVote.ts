/** Renders the voting screen into `phone.html`. */
import { assertDefined } from "../base/assert.ts";
import { CURVE_VIEW_BOX } from "../data/scenarios/lessons/curveViewBox.ts";
import { createHtmlElement, createSvgElement, renderIfChanged, requireElement } from "./dom.ts";
import type { AnswerButton, VoterScreen } from "./voterScreen.ts";

const MAX_ANSWERS_IN_ONE_COLUMN = 5;

function createHeader({ premise, title, subtitle, verdict }: VoterScreen): readonly Node[] {
  const line = (className: string, text: string) => (text === "" ? [] : [createHtmlElement("p", className, text)]);
  const headings = [...line("", premise), createHtmlElement("h1", "", title), ...line("quiet", subtitle)];
  if (verdict === undefined) return headings;
  const { choiceText, fact, cost } = verdict;
  const lines = [...line("quiet", choiceText), createHtmlElement("strong", "", fact), ...line("quiet", cost)];
  return [...headings, createHtmlElement("div", "verdict", ...lines)];
}

function createCurve({ curve, say }: AnswerButton, truth: string): Element {
  const viewBox = `0 0 ${CURVE_VIEW_BOX.width} ${CURVE_VIEW_BOX.height}`;
  return createSvgElement(
    "svg",
    { class: "curve", viewBox, preserveAspectRatio: "none", role: "img", "aria-label": say },
    createSvgElement("path", { class: "truth", d: truth }),
    createSvgElement("path", { d: curve }),
  );
}

function createAnswerButton(answer: AnswerButton, truth: string, onPress: () => void): Element {
  const button = createHtmlElement(
    "button",
    "",
    createHtmlElement("span", "digit", `${answer.digit} `),
    createHtmlElement("span", "say", answer.curve === "" ? answer.say : createCurve(answer, truth)),
    createHtmlElement("span", "mark"),
  );
  button.addEventListener("click", onPress);
  return createHtmlElement("li", "", button);
}

export function renderVote(screen: VoterScreen, onPress: (answerIndex: number) => void): void {
  const { title, subtitle, verdict, answers, truth, isOpen, footer, isWarning } = screen;
  renderIfChanged(requireElement("words"), [screen.premise, title, subtitle, verdict], () => createHeader(screen));
  const list = requireElement("answers");
  renderIfChanged(list, [truth, answers.map(({ digit, say, curve }) => [digit, say, curve])], () =>
    answers.map((answer, index) => createAnswerButton(answer, truth, () => onPress(index))),
  );
  list.toggleAttribute("data-many", answers.length > MAX_ANSWERS_IN_ONE_COLUMN);
  for (const [index, { isChosen, isDark, mark }] of answers.entries()) {
    const button = assertDefined(list.children[index]?.firstElementChild, "an answer");
    button.setAttribute("aria-pressed", String(isChosen));
    // A disabled button would lose the focus.
    button.setAttribute("aria-disabled", String(!isOpen));
    button.toggleAttribute("data-dark", isDark);
    renderIfChanged(assertDefined(button.lastElementChild, "a mark"), mark);
  }
  renderIfChanged(requireElement("foot"), footer);
  requireElement("foot").toggleAttribute("data-warns", isWarning);
}
