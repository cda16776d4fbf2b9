/** Passes on a line that a person drew across the first picture, which `public/boot.js` stored. */

/**
 * Repeats the stored line on `surface` as a press and a movement, and as a release if the person has finished it. The
 * line is removed, so that nothing repeats it again.
 */
export function drawEarlyLine(surface: HTMLElement): void {
  const root = document.documentElement;
  const { drawn } = root.dataset;
  if (drawn === undefined) return;
  delete root.dataset.drawn;
  const [fromX = 0, fromY = 0, toX = 0, toY = 0] = drawn.split(" ").map(Number);
  const pressed = document.elementFromPoint(fromX, fromY);
  // The press may have been on the words beside the stage, where no line begins.
  if (pressed === null || !surface.contains(pressed)) return;
  const send = (kind: string, target: EventTarget, clientX: number, clientY: number) =>
    target.dispatchEvent(new MouseEvent(kind, { bubbles: true, cancelable: true, view: window, clientX, clientY }));
  send("mousedown", pressed, fromX, fromY);
  send("mousemove", window, toX, toY);
  if (drawn.endsWith("whole")) send("mouseup", window, toX, toY);
}
