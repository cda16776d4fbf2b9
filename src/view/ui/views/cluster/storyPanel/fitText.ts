/** Shrinks the story's text to fit its cell, so that the stage can keep its size. */

/** `steps.css` reads the scale from `--fit`. */
const FONT_SCALES = [0.92, 0.84, 0.76, 0.68, 0.6];

/** The parts that may be hidden, which `steps.css` reads from `data-without`. */
const OMISSION_LEVELS = ["", "question", "question reason"];

function fitsInCell(cell: HTMLElement): boolean {
  return cell.scrollHeight <= cell.clientHeight && cell.scrollWidth <= cell.clientWidth;
}

/** Applies the largest font scale that fits. Returns false if none does. */
function shrink(cell: HTMLElement): boolean {
  cell.style.removeProperty("--fit");
  cell.removeAttribute("data-shrunk");
  if (getComputedStyle(cell).overflowY !== "auto") return true;
  for (const factor of FONT_SCALES) {
    if (fitsInCell(cell)) return true;
    cell.style.setProperty("--fit", String(factor));
    cell.toggleAttribute("data-shrunk", true);
  }
  return fitsInCell(cell);
}

/** Hides more and more parts until the text fits. If it never does, shows everything and lets the cell scroll. */
function fit(cell: HTMLElement): void {
  for (const level of OMISSION_LEVELS) {
    cell.dataset.without = level;
    if (!shrink(cell)) continue;
    cell.removeAttribute("tabindex");
    return;
  }
  cell.dataset.without = "";
  // The keyboard can scroll only a cell that takes the focus.
  cell.tabIndex = 0;
}

/**
 * Fits the text now and whenever its content or size changes. Depending on the layout, either `steps` or each of its
 * children is a cell. Returns a cleanup function.
 */
export function keepTextFitted(steps: HTMLElement): () => void {
  const cells = () => [steps, ...steps.children].filter((cell) => cell instanceof HTMLElement);
  const fitAll = () => cells().forEach(fit);
  // Fitting changes sizes, so defer it to the next frame to avoid a ResizeObserver loop.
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
