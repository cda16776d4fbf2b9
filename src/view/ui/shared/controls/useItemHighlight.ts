import { useCallback, useEffect } from "react";
import { useServices, useViewState } from "../hooks/appContext.ts";

/** Returns props that highlight item `id` throughout the page while their element is hovered or focused. */
export function useItemHighlight(id: string) {
  const { store } = useServices();
  const isPointed = useViewState((state) => state.pointedItem === id);
  const point = () => store.getState().pointAtItem(id);
  const leave = useCallback(() => store.getState().leaveItem(id), [store, id]);
  // A row that is removed under the pointer gets no event.
  useEffect(() => leave, [leave]);
  return {
    "data-pointed": isPointed ? "" : undefined,
    onPointerEnter: point,
    onPointerLeave: leave,
    onFocus: point,
    onBlur: leave,
  };
}
