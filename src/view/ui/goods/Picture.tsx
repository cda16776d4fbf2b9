/** Pictures of products. Screen readers skip them, because the name is beside them. */
import { useLayoutEffect } from "react";
import type { ItemPayload } from "../../../model/protocol/item.ts";
import drawings from "./goods.svg?raw";
import { pictureOf } from "./pictureOf.ts";
import { Swatch } from "./Swatch.tsx";

/**
 * Puts the drawings into the document, once. They come with the script, because `<use>` cannot refer to another file in
 * the page that is one file.
 */
function addDrawings(): void {
  if (document.getElementById("goods") === null) document.body.insertAdjacentHTML("beforeend", drawings);
}

/** The drawing of a product, or the colour of a colour item; nothing if no drawing fits the product. */
export function Picture({ payload }: { readonly payload: ItemPayload }) {
  useLayoutEffect(addDrawings, []);
  const picture = pictureOf(payload);
  if (picture === undefined) return <Swatch payload={payload} />;
  return (
    <svg className="goods block" viewBox="0 0 64 64" aria-hidden="true">
      <use href={`#goods-${picture}`} fill="currentColor" strokeLinecap="round" strokeLinejoin="round" />
    </svg>
  );
}
