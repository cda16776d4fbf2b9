/**
 * Product icons, drawn in a single colour because other colours have fixed meanings.
 * To add one, put a 64×64 `<symbol id="goods-NAME">` in `goods.svg` and name it in the catalogue's last column. Use
 * `stroke="currentColor"` for lines and `stroke="var(--cut)"` for the background colour. The content security policy
 * forbids `style`.
 */
import { useLayoutEffect } from "react";
import type { ItemPayload } from "../../../../model/protocol/item.ts";
import { findProductImage } from "./findProductImage.ts";
import { Swatch } from "./Swatch.tsx";
import { injectSpriteSheet } from "./spriteSheet.ts";

/** The drawing of a product, or the colour of a colour item; nothing if no drawing fits the product. */
export function ProductImage({ payload }: { readonly payload: ItemPayload }) {
  useLayoutEffect(injectSpriteSheet, []);
  const image = findProductImage(payload);
  if (image === undefined) return <Swatch payload={payload} />;
  return (
    <svg className="goods block" viewBox="0 0 64 64" aria-hidden="true">
      <use href={`#goods-${image}`} fill="currentColor" strokeLinecap="round" strokeLinejoin="round" />
    </svg>
  );
}
