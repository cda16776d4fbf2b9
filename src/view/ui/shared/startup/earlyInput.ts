/** Buffers a key press or click made before the app is ready. `public/boot.js` and the startup screen record it. */

/** The value that is stored for a press on "take the first lesson", which has no keyboard shortcut. */
export const FIRST_LESSON_INPUT = "first lesson";

/** A digit is appended to a preceding letter, because C opens a list and 5 then chooses from it. */
export function recordEarlyInput(key: string): void {
  const root = document.documentElement;
  const { pressed = "" } = root.dataset;
  root.dataset.pressed = /^[a-z]$/.test(pressed) && /^\d$/.test(key) ? pressed + key : key;
}

/** Returns and clears the buffered input if `accepts` returns true for it. Otherwise leaves it for another handler. */
export function takeEarlyInput(accepts: (input: string) => boolean): string | undefined {
  const root = document.documentElement;
  const { pressed } = root.dataset;
  if (pressed === undefined || !accepts(pressed)) return undefined;
  delete root.dataset.pressed;
  return pressed;
}
