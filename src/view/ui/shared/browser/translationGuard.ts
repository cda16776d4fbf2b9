/**
 * Keeps the page updating while the browser translates it. Translators replace text nodes with `font` elements, but
 * React and the drawing code still hold the original nodes, so updates would be invisible and removals would throw.
 * This module restores an element's original children when one of them changes, and the browser translates them again.
 */

/** The methods with which React changes the children of an element. */
const MUTATING_METHODS = ["appendChild", "insertBefore", "removeChild"] as const;

/** An element's children before translation, and an observer of those that are now detached. */
interface Original {
  readonly children: readonly Node[];
  readonly observer: MutationObserver;
}

const originals = new WeakMap<Node, Original>();

/** True for the elements of a translation. The page itself has no `font` element. */
function isTranslation({ nodeName }: Node): boolean {
  return nodeName === "FONT";
}

/** The children that `parent` had before these changes. */
function childrenBefore(parent: Node, changes: readonly MutationRecord[]): readonly Node[] {
  let children: readonly Node[] = [...parent.childNodes];
  for (const { target, addedNodes, removedNodes, previousSibling } of changes.toReversed()) {
    if (target !== parent) continue;
    const added = new Set(addedNodes);
    const originalChildren = children.filter((child) => !added.has(child));
    children = originalChildren.toSpliced(
      previousSibling === null ? 0 : originalChildren.indexOf(previousSibling) + 1,
      0,
      ...removedNodes,
    );
  }
  return children;
}

/** Stops watching `parent`, and returns its original children. */
function release(parent: Node): readonly Node[] | undefined {
  const original = originals.get(parent);
  originals.delete(parent);
  original?.observer.disconnect();
  for (const name of MUTATING_METHODS) Reflect.deleteProperty(parent, name);
  return original?.children;
}

/** Puts the original children back. Those already in position are not moved, so that they keep the focus. */
function restore(parent: Node): void {
  const children = release(parent);
  // No translated nodes remain if the user turned translation off, or the app replaced the whole text.
  if (children === undefined || ![...parent.childNodes].some(isTranslation)) return;
  for (const child of [...parent.childNodes]) if (!children.includes(child)) child.remove();
  for (const [index, child] of children.entries()) {
    const current = parent.childNodes[index] ?? null;
    if (current !== child) parent.insertBefore(child, current);
  }
}

/** Restores `parent` when the page changes one of the replaced `children`, and before it adds or removes one. */
function watch(parent: Node, children: readonly Node[]): void {
  release(parent);
  const observer = new MutationObserver(() => restore(parent));
  for (const child of children)
    if (child.parentNode !== parent) observer.observe(child, { characterData: true, childList: true, subtree: true });
  originals.set(parent, { children, observer });
  for (const name of MUTATING_METHODS) {
    const value = (...nodes: readonly unknown[]): unknown => {
      restore(parent);
      return Reflect.apply(parent[name], parent, nodes);
    };
    Object.defineProperty(parent, name, { value, configurable: true });
  }
}

function recordTranslations(changes: readonly MutationRecord[]): void {
  const translations = changes.filter(({ addedNodes }) => [...addedNodes].some(isTranslation));
  for (const parent of new Set(translations.map(({ target }) => target))) {
    const children = childrenBefore(parent, changes);
    // Ignore changes that the translator makes to its own elements.
    if (!isTranslation(parent) && !children.some(isTranslation)) watch(parent, children);
  }
}

/** Guards everything inside `root`. Returns a function that stops observing. */
export function installTranslationGuard(root: Node): () => void {
  const observer = new MutationObserver(recordTranslations);
  observer.observe(root, { childList: true, subtree: true });
  return () => observer.disconnect();
}
