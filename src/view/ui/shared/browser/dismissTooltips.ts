/** Lets Escape hide what appears on hover or focus, without moving the pointer or the focus (WCAG 1.4.13). */

/** Elements whose style sheet reveals more of them on hover or focus, unless they have `data-dismissed`. */
const ANCHOR_SELECTOR = ".tip-anchor, .stage-replica, .stage-client";

/** A drag and an open menu are above every tooltip, so Escape ends them first. */
const ESCAPE_OWNER_SELECTOR = ":active, [role=menu]:not([data-closed])";

const dismissers = new Set<() => boolean>();

/**
 * Registers a tooltip that a script shows. `dismiss` hides the tooltip, and returns false if none was shown. Returns a
 * function that ends the registration.
 */
export function dismissOnEscape(dismiss: () => boolean): () => void {
  dismissers.add(dismiss);
  return () => void dismissers.delete(dismiss);
}

/** Hides the tooltip of `anchor` until the pointer or the focus enters the anchor again. */
export function dismissTooltip(anchor: Element): void {
  if (anchor.hasAttribute("data-dismissed")) return;
  anchor.setAttribute("data-dismissed", "");
  const dismissal = new AbortController();
  const end = () => {
    anchor.removeAttribute("data-dismissed");
    dismissal.abort();
  };
  for (const type of ["pointerenter", "focusin"]) anchor.addEventListener(type, end, { signal: dismissal.signal });
}

function countVisibleParts(anchor: Element): number {
  return [...anchor.querySelectorAll("*")].filter(
    (part) => part.getClientRects().length > 0 && getComputedStyle(part).visibility !== "hidden",
  ).length;
}

/** Only the style sheets know whether an anchor reveals anything in the current layout. */
function hidesTooltip(anchor: Element): boolean {
  const visibleCount = countVisibleParts(anchor);
  dismissTooltip(anchor);
  return countVisibleParts(anchor) < visibleCount;
}

function onKeyDown(event: KeyboardEvent): void {
  if (event.key !== "Escape" || event.isComposing || document.querySelector(ESCAPE_OWNER_SELECTOR) !== null) return;
  const anchors = [...document.querySelectorAll(ANCHOR_SELECTOR)].filter((element) =>
    element.matches(":hover, :focus-within"),
  );
  const results = [...anchors.map(hidesTooltip), ...[...dismissers].map((dismiss) => dismiss())];
  // Someone who is typing means the field, wherever the pointer rests.
  if (!results.includes(true) || (event.target instanceof HTMLInputElement && event.target.type === "text")) return;
  event.preventDefault();
  event.stopImmediatePropagation();
}

/**
 * Call this before anything else listens for keys, so that an Escape that hides a tooltip closes nothing else. Returns
 * a function that stops listening.
 */
export function listenForTooltipDismissal(): () => void {
  addEventListener("keydown", onKeyDown, true);
  return () => removeEventListener("keydown", onKeyDown, true);
}
