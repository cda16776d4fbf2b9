import { changeDrag } from "../../page/dragNumbers.ts";
import { afterDragPress, DRAG_KEYS } from "../../store/dragging.ts";
import type { AppServices } from "../appContext.ts";

/** Handles a key of the open drag. Returns false for all other keys, and while there is no drag. */
export function pressDragKey(services: AppServices, key: string): boolean {
  const [, press] = Object.entries(DRAG_KEYS).find(([own]) => own === key) ?? [];
  if (press === undefined || services.store.getState().dragging === undefined) return false;
  changeDrag(services, (dragging) => afterDragPress(dragging, press));
  return true;
}
