import type { ItemPayload } from "../../../model/protocol/item.ts";

/** A small area in the colour of a colour item; empty for a product. */
export function Swatch({ payload }: { readonly payload: ItemPayload }) {
  if (payload.kind !== "colour") return null;
  return <span className="swatch fixed round" style={{ background: payload.hex }} aria-hidden="true" />;
}
