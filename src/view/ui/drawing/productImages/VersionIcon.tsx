/** An item's icon, coloured by the replica that coordinated the write. */
import type { ItemPayload } from "../../../../model/protocol/item.ts";
import { findProductImage } from "./findProductImage.ts";
import { ProductImage } from "./ProductImage.tsx";
import "./versionIcon.css";

interface VersionIconProps {
  readonly payload: ItemPayload;
  /** Colour numbers of the writers; empty for an item without a conflict. */
  readonly hues: readonly number[];
}

/** A merged version has two colours, and an item without a conflict is grey. */
export function VersionIcon({ payload, hues }: VersionIconProps) {
  const isDrawn = findProductImage(payload) !== undefined;
  return (
    <span className="text-mark flex-none relative" aria-hidden="true">
      {hues.length === 0 ? <ProductImage payload={payload} /> : null}
      {hues.map((hue) => (
        <span key={hue} className="fill-parent rounded" data-hue={hue}>
          {isDrawn ? <ProductImage payload={payload} /> : null}
        </span>
      ))}
    </span>
  );
}
