/** Passes on a key or press from before the page was ready, which `public/boot.js` or the first picture stored. */

/** The value that is stored for a press on "take the first lesson", which has no keyboard shortcut. */
export const FIRST_LESSON = "first lesson";

/** Remembers a key until the page is ready. A digit joins the letter before it: C opens a list, 5 chooses from it. */
export function noteEarly(key: string): void {
  const root = document.documentElement;
  const { pressed = "" } = root.dataset;
  root.dataset.pressed = /^[a-z]$/.test(pressed) && /^\d$/.test(key) ? pressed + key : key;
}

/** Returns and removes the remembered key if `isMine` returns true for it. Otherwise another handler can take it. */
export function takeEarly(isMine: (pressed: string) => boolean): string | undefined {
  const root = document.documentElement;
  const { pressed } = root.dataset;
  if (pressed === undefined || !isMine(pressed)) return undefined;
  delete root.dataset.pressed;
  return pressed;
}
