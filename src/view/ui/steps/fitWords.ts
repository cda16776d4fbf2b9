/** Makes the words around the stage smaller where their cell has no room for them, so that the stage need not give way. */

/** Factors for the size of the words, which steps.css reads as `--fit`. Words that fit with none of them scroll. */
const FITS = [0.92, 0.84, 0.76, 0.68, 0.6];

function fit(cell: HTMLElement): void {
  cell.style.removeProperty("--fit");
  if (getComputedStyle(cell).overflowY !== "auto") return;
  for (const factor of FITS) {
    if (cell.scrollHeight <= cell.clientHeight) return;
    cell.style.setProperty("--fit", String(factor));
  }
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
