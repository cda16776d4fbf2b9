/** Draws the screen of a turn into the elements of `phone.html`. */
import { fillAnew, htmlNode, pagePart } from "./elements.ts";
import type { PlayerScreen } from "./playerWords.ts";

export function drawPlayer(screen: PlayerScreen, onControl: () => void, onAction: (place: number) => void): void {
  const { title, more, figures, time, control, actions, foot } = screen;
  fillAnew(pagePart("turn-words"), [title, more], () => [htmlNode("h1", "", title), htmlNode("p", "quiet", more)]);
  fillAnew(pagePart("figures"), figures, () =>
    figures.map(({ value, label }) => htmlNode("p", "", htmlNode("b", "", value), ` ${label}`)),
  );
  pagePart("passed").setAttribute("value", String(screen.share));
  fillAnew(pagePart("time"), time);
  const button = pagePart("control");
  fillAnew(button, control);
  button.toggleAttribute("data-dark", screen.isReady);
  button.setAttribute("aria-disabled", String(!screen.isReady && !screen.canPress));
  button.onclick = onControl;
  const list = pagePart("actions");
  fillAnew(list, actions, () => actions.map((say) => htmlNode("li", "", htmlNode("button", "", say))));
  for (const [place, action] of [...list.querySelectorAll("button")].entries()) {
    action.setAttribute("aria-pressed", String(place === screen.chosen));
    // A disabled button would lose the focus.
    action.setAttribute("aria-disabled", String(!screen.canPress));
    action.onclick = () => onAction(place);
  }
  fillAnew(pagePart("turn-foot"), foot);
  pagePart("turn-foot").toggleAttribute("data-warns", screen.warns);
}
