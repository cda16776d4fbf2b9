// happy-dom spends more time on its own bookkeeping than the page does on its work. These changes give the same answers sooner.
// They reach into happy-dom, so test/view/quickerDom.test.tsx checks them. A process loads this file once, however many test files it runs.

import { Attr, CSSStyleDeclaration, PropertySymbol, Text } from "happy-dom";

/** Lets all objects of a class share the first value that one of them is given for `key`. */
function share(prototype: object, key: symbol): void {
  let shared: unknown;
  Object.defineProperty(prototype, key, {
    get: () => shared,
    set: (value: unknown) => {
      shared ??= value;
    },
  });
}

// Each node has seven maps for the results of queries and four for listeners, which the garbage collector has to copy. Most nodes are
// attributes and texts, whose maps stay empty: nobody queries them, or listens to an attribute.
share(Attr.prototype, PropertySymbol.cache);
share(Attr.prototype, PropertySymbol.listeners);
share(Attr.prototype, PropertySymbol.listenerOptions);
share(Text.prototype, PropertySymbol.cache);

/** Without a style sheet, these decide the computed style of an element: its tag, its own style, and those of the elements around it. */
function originOfStyle(element: Element): string {
  let origin = "";
  for (let at: Element | null = element; at !== null; at = at.parentElement) {
    origin += `<${at.tagName}${at.tagName === "DIALOG" && at.hasAttribute("open") ? " open" : ""}>${at.getAttribute("style") ?? ""}`;
  }
  return origin;
}

// Each query by role asks for the styles of hundreds of elements, and happy-dom computes them anew after every change of the page.
const styles = new Map<string, unknown>();
const propertiesOf: () => unknown = Reflect.get(CSSStyleDeclaration.prototype, PropertySymbol.getPropertyManager);
Object.defineProperty(CSSStyleDeclaration.prototype, PropertySymbol.getPropertyManager, {
  value(this: CSSStyleDeclaration): unknown {
    const element: unknown = Reflect.get(this, PropertySymbol.element);
    const isComputed = Reflect.get(this, PropertySymbol.computed) && element instanceof Element && element.isConnected;
    if (!isComputed || document.head.querySelector("style") !== null) return propertiesOf.call(this);
    const origin = originOfStyle(element);
    if (!styles.has(origin)) styles.set(origin, propertiesOf.call(this));
    return styles.get(origin);
  },
});
