/** DOM helpers that skip writes when a value is unchanged, so that redrawing a static stage causes no browser work. */
import type { Box } from "../../../layout/geometry.ts";

const SVG = "http://www.w3.org/2000/svg";

export const MENU_BUTTON_ATTRIBUTES = { role: "button", "aria-haspopup": "menu", "aria-expanded": "false" };

type OptionalFields<Type> = { readonly [Key in keyof Type]?: Type[Key] | undefined };

type Attributes = Readonly<Record<string, string | number | undefined>>;

/** Adds a new SVG element after the other children of `parent`. */
export function appendSvg<Name extends keyof SVGElementTagNameMap>(
  parent: Element,
  name: Name,
  className = "",
  attributes: Attributes = {},
): SVGElementTagNameMap[Name] {
  const element = parent.ownerDocument.createElementNS(SVG, name);
  if (className !== "") element.setAttribute("class", className);
  writeAttributes(element, attributes);
  parent.append(element);
  return element;
}

/** Adds a new HTML element after the other children of `parent`. */
export function appendHtml<Name extends keyof HTMLElementTagNameMap>(
  parent: Element,
  name: Name,
  className: string,
  attributes: Attributes = {},
): HTMLElementTagNameMap[Name] {
  const element = parent.ownerDocument.createElement(name);
  element.className = className;
  writeAttributes(element, attributes);
  parent.append(element);
  return element;
}

/** Sets an attribute; undefined removes it. */
export function writeAttribute(element: Element, name: string, value: string | number | undefined): void {
  if (value === undefined) {
    if (element.hasAttribute(name)) element.removeAttribute(name);
    return;
  }
  const text = typeof value === "number" ? String(Math.round(value * 100) / 100) : value;
  if (element.getAttribute(name) !== text) element.setAttribute(name, text);
}

export function writeAttributes(element: Element, attributes: Attributes): void {
  for (const name in attributes) writeAttribute(element, name, attributes[name]);
}

/** Sets a CSS property of the element. An empty value removes it, so that the style sheet applies. */
export function writeStyle(element: HTMLElement | SVGElement, name: string, value: string): void {
  if (element.style.getPropertyValue(name) !== value) element.style.setProperty(name, value);
}

/** Sets position and size in stage units. Omitted values fall back to the stylesheet. */
export function writeBox(element: HTMLElement | SVGElement, { x, y, width, height }: OptionalFields<Box>): void {
  for (const [name, value] of Object.entries({ left: x, top: y, width, height }))
    writeStyle(element, name, value === undefined ? "" : `${Math.round(value * 10) / 10}px`);
}

/** The last text written to each element, because the browser's translator may have replaced the element's content. */
const lastTexts = new WeakMap<Element, string>();

export function writeText(element: Element, text: string): void {
  if ((lastTexts.get(element) ?? element.textContent) === text) return;
  lastTexts.set(element, text);
  element.textContent = text;
}

/** Shows or hides an element, also for the pointer and screen readers. */
export function setVisible(element: Element, isVisible: boolean): void {
  if (element instanceof HTMLElement) writeAttribute(element, "hidden", isVisible ? undefined : "");
  else writeAttribute(element, "display", isVisible ? undefined : "none");
}

/** The SVG text `translate(x, y)` with whole pixels, so that thin lines stay sharp. */
export function translate(x: number, y: number): string {
  return `translate(${Math.round(x)} ${Math.round(y)})`;
}
