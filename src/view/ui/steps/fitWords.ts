/** Makes the words around the stage smaller where their cell has no room for them, so that the stage need not give way. */

/** Factors for the size of the words, which steps.css reads as `--fit`. */
const FITS = [0.92, 0.84, 0.76, 0.68, 0.6];

/** The words that a cell can do without, which steps.css reads as `data-without`. */
const LEFT_OUT = ["", "question", "question reason"];

function hasRoom(cell: HTMLElement): boolean {
  return cell.scrollHeight <= cell.clientHeight && cell.scrollWidth <= cell.clientWidth;
}

/** Takes the largest size with which the words have room. Returns false if there is none. */
function shrink(cell: HTMLElement): boolean {
  cell.style.removeProperty("--fit");
  if (getComputedStyle(cell).overflowY !== "auto") return true;
  for (const factor of FITS) {
    if (hasRoom(cell)) return true;
    cell.style.setProperty("--fit", String(factor));
  }
  return hasRoom(cell);
}

/** A cell that has no room in any size leaves words out, in the order of `LEFT_OUT`. If that is not enough, it has all and scrolls. */
function fit(cell: HTMLElement): void {
  for (const words of LEFT_OUT) {
    cell.dataset.without = words;
    if (shrink(cell)) return;
  }
  cell.dataset.without = "";
}

/**
 * Fits the words of `steps` now, and after each change of their text or room. The element is one cell, or has one for
 * each child. Returns a function that ends this.
 */
export function keepWordsFitted(steps: HTMLElement): () => void {
  const cells = () => [steps, ...steps.children].filter((cell) => cell instanceof HTMLElement);
  const fitAll = () => cells().forEach(fit);
  // Fitting changes sizes too, which an observer of sizes must leave to the next frame.
  const sizes = new ResizeObserver(() => requestAnimationFrame(fitAll));
  const texts = new MutationObserver(fitAll);
  for (const cell of cells()) sizes.observe(cell);
  texts.observe(steps, { subtree: true, childList: true, characterData: true });
  fitAll();
  return () => {
    sizes.disconnect();
    texts.disconnect();
  };
}
