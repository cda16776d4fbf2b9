/** Replays a drag across the stage that `public/boot.js` recorded before the app had loaded. */

/** Dispatches the recorded drag once, as mouse events. The release is only sent if the user finished the drag. */
export function replayEarlyDrag(surface: HTMLElement): void {
  const root = document.documentElement;
  const { drawn } = root.dataset;
  if (drawn === undefined) return;
  delete root.dataset.drawn;
  const [fromX = 0, fromY = 0, toX = 0, toY = 0] = drawn.split(" ").map(Number);
  const pressedElement = document.elementFromPoint(fromX, fromY);
  // Ignore a drag that started outside the stage.
  if (pressedElement === null || !surface.contains(pressedElement)) return;
  const send = (kind: string, target: EventTarget, clientX: number, clientY: number) =>
    target.dispatchEvent(new MouseEvent(kind, { bubbles: true, cancelable: true, view: window, clientX, clientY }));
  send("mousedown", pressedElement, fromX, fromY);
  send("mousemove", window, toX, toY);
  if (drawn.endsWith("whole")) send("mouseup", window, toX, toY);
}
