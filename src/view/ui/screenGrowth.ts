/** The page grows with large screens and with a person's size of type. CSS cannot divide one length by another. */

/** The factor by which the page grows in a window of this size: 1 up to 1440x900, 1.4 at 1920x1080, and 2 at most. */
export function screenGrowth(width: number, height: number): number {
  const growth = Math.min(1 + (width - 1_440) / 1_200, height / 770);
  return Math.round(20 * Math.max(1, Math.min(2, growth))) / 20;
}

/** The size of type in CSS pixels for which the page is drawn, and with which browsers come. */
const USUAL_TYPE = 16;

/** The smallest window that the pictures are made for, in their own units. */
const LEAST = { width: 360, height: 256 };

/**
 * The factors for a person whose browser has type of `size` pixels. The page grows with that as it does with a zoom,
 * but its pictures stop where the window would become too small for them.
 */
export function growthFor(size: number, width: number, height: number) {
  const own = size / USUAL_TYPE;
  const screen = screenGrowth(width / own, height / own);
  const most = Math.max(1, Math.min(width / LEAST.width, height / LEAST.height));
  return { own, screen, pictures: Math.min(own * screen, most) };
}

/** Keeps `--own`, `--screen` and `--pictures` right for as long as the page is open. tokens.css reads them. */
export function growWithScreen(): void {
  const root = document.documentElement;
  const write = () => {
    const size = Number.parseFloat(getComputedStyle(root).fontSize);
    for (const [name, factor] of Object.entries(growthFor(size, innerWidth, innerHeight)))
      root.style.setProperty(`--${name}`, `${factor}`);
  };
  write();
  addEventListener("resize", write);
  // No event tells of another size of type, but this element changes with it. Its observer is the first one, so
  // pictures find the new factors when they learn of their new sizes.
  const ruler = document.body.appendChild(document.createElement("div"));
  Object.assign(ruler.style, { position: "fixed", width: "1rem" });
  new ResizeObserver(() => dispatchEvent(new Event("resize"))).observe(ruler);
}
