/** Draws the screen of a voter into the elements of `phone.html`. */
import { present } from "../base/assert.ts";
import { CURVE_FIELD } from "../data/scenarios/curveField.ts";
import { fillAnew, htmlNode, pagePart, svgNode } from "./elements.ts";
import type { AnswerButton, VoterScreen } from "./voterWords.ts";

/** Largest number of answers that stand in one column. */
const ONE_COLUMN = 5;

function wordsOf({ title, more, verdict }: VoterScreen): readonly Node[] {
  const line = (className: string, text: string) => (text === "" ? [] : [htmlNode("p", className, text)]);
  const words = [htmlNode("h1", "", title), ...line("quiet", more)];
  if (verdict === undefined) return words;
  const { said, fact, cost } = verdict;
  const lines = [...line("quiet", said), htmlNode("strong", "", fact), ...line("quiet", cost)];
  return [...words, htmlNode("div", "verdict", ...lines)];
}

function curveOf({ curve, say }: AnswerButton, truth: string): Element {
  const viewBox = `0 0 ${CURVE_FIELD.width} ${CURVE_FIELD.height}`;
  return svgNode(
    "svg",
    { class: "curve", viewBox, preserveAspectRatio: "none", role: "img", "aria-label": say },
    svgNode("path", { class: "truth", d: truth }),
    svgNode("path", { d: curve }),
  );
}

function buttonOf(answer: AnswerButton, truth: string, onPress: () => void): Element {
  const button = htmlNode(
    "button",
    "",
    htmlNode("span", "digit", `${answer.digit} `),
    htmlNode("span", "say", answer.curve === "" ? answer.say : curveOf(answer, truth)),
    htmlNode("span", "mark"),
  );
  button.addEventListener("click", onPress);
  return htmlNode("li", "", button);
}

export function drawVoter(screen: VoterScreen, onPress: (place: number) => void): void {
  const { title, more, verdict, answers, truth, isOpen, foot, warns } = screen;
  fillAnew(pagePart("words"), [title, more, verdict], () => wordsOf(screen));
  const list = pagePart("answers");
  fillAnew(list, [truth, answers.map(({ digit, say, curve }) => [digit, say, curve])], () =>
    answers.map((answer, place) => buttonOf(answer, truth, () => onPress(place))),
  );
  list.toggleAttribute("data-many", answers.length > ONE_COLUMN);
  for (const [place, { isChosen, isDark, mark }] of answers.entries()) {
    const button = present(list.children[place]?.firstElementChild, "an answer");
    button.setAttribute("aria-pressed", String(isChosen));
    // A disabled button would lose the focus.
    button.setAttribute("aria-disabled", String(!isOpen));
    button.toggleAttribute("data-dark", isDark);
    fillAnew(present(button.lastElementChild, "a mark"), mark);
  }
  fillAnew(pagePart("foot"), foot);
  pagePart("foot").toggleAttribute("data-warns", warns);
}
