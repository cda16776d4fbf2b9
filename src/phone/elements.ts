/** Elements without React. A text is always a text node. */

import { present } from "../base/assert.ts";

type Part = Node | string;

/** The element of `phone.html` with this id. */
export function pagePart(id: string): HTMLElement {
  return present(document.getElementById(id), id);
}

export function htmlNode<Name extends keyof HTMLElementTagNameMap>(
  name: Name,
  className: string,
  ...parts: readonly Part[]
): HTMLElementTagNameMap[Name] {
  const element = document.createElement(name);
  if (className !== "") element.className = className;
  element.append(...parts);
  return element;
}

export function svgNode(
  name: string,
  attributes: Readonly<Record<string, string>>,
  ...parts: readonly Part[]
): Element {
  const element = document.createElementNS("http://www.w3.org/2000/svg", name);
  for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, value);
  element.append(...parts);
  return element;
}

const shownIn = new WeakMap<Element, string>();

/**
 * Fills `place` with new parts, unless it shows `facts` already. So a screen reader announces only changes, a button
 * keeps the focus, and a translated text stays. Without `parts` the facts are the text itself.
 */
export function fillAnew(place: Element, facts: unknown, parts = (): readonly Part[] => [String(facts)]): void {
  const text = JSON.stringify(facts);
  if (shownIn.get(place) === text) return;
  shownIn.set(place, text);
  place.textContent = "";
  place.append(...parts());
}
