/** A colour swatch for an item of the colours data set. */
import "./swatch.css";
import type { ItemPayload } from "../../../../model/protocol/item.ts";

/** Renders nothing for other kinds of item. */
export function Swatch({ payload }: { readonly payload: ItemPayload }) {
  if (payload.kind !== "colour") return null;
  return <span className="swatch flex-none rounded" style={{ background: payload.hex }} aria-hidden="true" />;
}
