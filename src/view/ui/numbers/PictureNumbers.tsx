import type { Address } from "../../../base/ids.ts";
import { useView } from "../appContext.ts";
import { DragNumber } from "./DragNumber.tsx";

/** The numbers of the open drag that stand beside `member` in the picture. */
export function PictureNumbers({ member }: { readonly member: Address }) {
  const numbers = useView(({ dragging }) => dragging?.drag.numbers);
  return numbers?.map(({ name, look }, at) => (look === member ? <DragNumber key={name} at={at} isCopy /> : null));
}
