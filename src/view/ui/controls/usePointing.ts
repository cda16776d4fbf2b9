import { useServices, useView } from "../appContext.ts";

/** Attributes that highlight the item `id` everywhere on the page while the pointer or the focus is on their element. */
export function usePointing(id: string) {
  const { store } = useServices();
  const isPointed = useView((state) => state.pointedItem === id);
  const point = () => store.setState({ pointedItem: id });
  const leave = () => store.setState(({ pointedItem }) => (pointedItem === id ? { pointedItem: undefined } : {}));
  return {
    "data-pointed": isPointed ? "" : undefined,
    onPointerEnter: point,
    onPointerLeave: leave,
    onFocus: point,
    onBlur: leave,
  };
}
