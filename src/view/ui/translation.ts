/**
 * Keeps a translated page true. A browser translates by replacing text nodes with `font` elements. React and the
 * figures still hold the former nodes, so their changes would not be seen, and removing one would throw. An element
 * therefore gets all its own children back just before one of them changes, and the browser translates it anew.
 */

/** The methods with which React changes the children of an element. */
const CHANGES = ["appendChild", "insertBefore", "removeChild"] as const;

/** The children that an element had before it was translated, and the observer of those that are off the page. */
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
    const kept = children.filter((child) => !added.has(child));
    children = kept.toSpliced(previousSibling === null ? 0 : kept.indexOf(previousSibling) + 1, 0, ...removedNodes);
  }
  return children;
}

/** Ends the watch over `parent`, and returns the children that it had before its translation. */
function release(parent: Node): readonly Node[] | undefined {
  const original = originals.get(parent);
  originals.delete(parent);
  original?.observer.disconnect();
  for (const name of CHANGES) Reflect.deleteProperty(parent, name);
  return original?.children;
}

/** Gives `parent` its own children back. Those that are in their order stay, so that they keep the focus. */
function restore(parent: Node): void {
  const children = release(parent);
  // Without a translation inside, the person has gone back to the original, or the page has replaced the whole text.
  if (children === undefined || ![...parent.childNodes].some(isTranslation)) return;
  for (const child of [...parent.childNodes]) if (!children.includes(child)) child.remove();
  for (const [at, child] of children.entries()) {
    const there = parent.childNodes[at] ?? null;
    if (there !== child) parent.insertBefore(child, there);
  }
}

/** Restores `parent` when the page changes one of the replaced `children`, and before it adds or removes one. */
function watch(parent: Node, children: readonly Node[]): void {
  release(parent);
  const observer = new MutationObserver(() => restore(parent));
  for (const child of children)
    if (child.parentNode !== parent) observer.observe(child, { characterData: true, childList: true, subtree: true });
  originals.set(parent, { children, observer });
  for (const name of CHANGES) {
    const value = (...nodes: readonly unknown[]): unknown => {
      restore(parent);
      return Reflect.apply(parent[name], parent, nodes);
    };
    Object.defineProperty(parent, name, { value, configurable: true });
  }
}

function noteTranslations(changes: readonly MutationRecord[]): void {
  const translated = changes.filter(({ addedNodes }) => [...addedNodes].some(isTranslation));
  for (const parent of new Set(translated.map(({ target }) => target))) {
    const children = childrenBefore(parent, changes);
    // A translator also works on its own elements.
    if (!isTranslation(parent) && !children.some(isTranslation)) watch(parent, children);
  }
}

/** Keeps the texts inside `root` true while a browser translates them, until the returned function is called. */
export function keepTrueWhenTranslated(root: Node): () => void {
  const observer = new MutationObserver(noteTranslations);
  observer.observe(root, { childList: true, subtree: true });
  return () => observer.disconnect();
}
