/**
 * Scales the UI with the screen size and the user's font size. This needs a script because CSS cannot divide lengths.
 */

/** Returns 1 up to 1440×900, 1.4 at 1920×1080, and never more than 2. */
export function computeScreenScale(width: number, height: number): number {
  const growth = Math.min(1 + (width - 1_440) / 1_200, height / 770);
  return Math.round(20 * Math.max(1, Math.min(2, growth))) / 20;
}

const DEFAULT_FONT_SIZE_PX = 16;

/** The smallest viewport that the diagrams are designed for, in their own units. */
const MIN_VIEWPORT = { width: 360, height: 256 };

/**
 * Returns the scale factors for a browser font size of `size` pixels. The page scales as if zoomed, but diagrams stop
 * growing when they would no longer fit.
 */
export function computeScaleFactors(size: number, width: number, height: number) {
  const text = size / DEFAULT_FONT_SIZE_PX;
  const screen = computeScreenScale(width / text, height / text);
  const maxScale = Math.max(1, Math.min(width / MIN_VIEWPORT.width, height / MIN_VIEWPORT.height));
  return { text, screen, pictures: Math.min(text * screen, maxScale) };
}

/** Keeps `--text`, `--screen` and `--pictures` up to date for `tokens.css`. */
export function installUiScaling(): void {
  const root = document.documentElement;
  const write = () => {
    const size = Number.parseFloat(getComputedStyle(root).fontSize);
    for (const [name, factor] of Object.entries(computeScaleFactors(size, innerWidth, innerHeight)))
      root.style.setProperty(`--${name}`, `${factor}`);
  };
  write();
  addEventListener("resize", write);
  // No event reports a font size change, so observe an element that is 1rem wide. This observer is registered first, so
  // the factors are already updated when the diagrams' observers run.
  const ruler = document.body.appendChild(document.createElement("div"));
  Object.assign(ruler.style, { position: "fixed", width: "1rem" });
  new ResizeObserver(() => dispatchEvent(new Event("resize"))).observe(ruler);
}
