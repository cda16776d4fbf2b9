/** Large screens are viewed from a distance, so the page grows with them. CSS cannot divide one length by another. */

/** The factor by which the page grows in a window of this size: 1 up to 1440x900, 1.4 at 1920x1080, and 2 at most. */
export function screenGrowth(width: number, height: number): number {
  const growth = Math.min(1 + (width - 1_440) / 1_200, height / 770);
  return Math.round(20 * Math.max(1, Math.min(2, growth))) / 20;
}

/** Keeps `--screen` at the growth for the window, for as long as the page is open. tokens.css reads it. */
export function growWithScreen(): void {
  const write = () =>
    document.documentElement.style.setProperty("--screen", `${screenGrowth(innerWidth, innerHeight)}`);
  write();
  addEventListener("resize", write);
}
