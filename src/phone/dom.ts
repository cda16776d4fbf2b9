/** DOM helpers for the phone page. Strings always become text nodes, never markup. */

import { assertDefined } from "../base/assert.ts";

type Child = Node | string;

export function requireElement(id: string): HTMLElement {
  return assertDefined(document.getElementById(id), id);
}

export function createHtmlElement<Name extends keyof HTMLElementTagNameMap>(
  name: Name,
  className: string,
  ...parts: readonly Child[]
): HTMLElementTagNameMap[Name] {
  const element = document.createElement(name);
  if (className !== "") element.className = className;
  element.append(...parts);
  return element;
}

export function createSvgElement(
  name: string,
  attributes: Readonly<Record<string, string>>,
  ...parts: readonly Child[]
): Element {
  const element = document.createElementNS("http://www.w3.org/2000/svg", name);
  for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, value);
  element.append(...parts);
  return element;
}

const renderedData = new WeakMap<Element, string>();

/**
 * Replaces the container's children only if `data` has changed. This preserves focus and browser translations, and
 * stops screen readers from repeating themselves. Without `parts`, `data` is rendered as text.
 */
export function renderIfChanged(
  container: Element,
  data: unknown,
  parts = (): readonly Child[] => [String(data)],
): void {
  const text = JSON.stringify(data);
  if (renderedData.get(container) === text) return;
  renderedData.set(container, text);
  container.textContent = "";
  container.append(...parts());
}
