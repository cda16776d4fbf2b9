/** A card in the customer window, for a product that was found or one that is missing. */
import { History } from "lucide-react";
import type { ReactNode } from "react";
import type { ItemPayload } from "../../../../../model/protocol/item.ts";
import type { SearchMark } from "../../../../store/searchTable.ts";
import { ProductImage } from "../../../drawing/productImages/ProductImage.tsx";
import { IconButton } from "../../../shared/controls/IconButton.tsx";

interface ProductCardProps {
  readonly name: string;
  /** The content for the picture; undefined if the page does not know it. */
  readonly payload: ItemPayload | undefined;
  /** False for a product that is missing in the answer. */
  readonly isShown: boolean;
  readonly mark: SearchMark | undefined;
  /** The price, or the value of a colour. */
  readonly worth?: ReactNode;
  /** Explains what is wrong with a stale or missing product. */
  readonly note: ReactNode;
  /** Searches for similar products. Without it the card cannot be pressed. */
  readonly onPress?: () => void;
  readonly onShowHistory?: (() => void) | undefined;
}

export function ProductCard({ name, payload, isShown, mark, worth, note, onPress, onShowHistory }: ProductCardProps) {
  const Name = isShown && mark !== "ghost" ? "span" : "del";
  const Card = onPress === undefined ? "div" : "button";
  return (
    <li className="narrow relative">
      <Card
        type={onPress && "button"}
        className={`customer-product wide tall ink frame raised pad-x-3 ${mark === undefined ? "" : "marked"}`}
        data-mark={mark}
        data-absent={isShown ? undefined : ""}
        onClick={onPress}
      >
        {payload === undefined ? null : <ProductImage payload={payload} />}
        <span className="narrow breaks">
          <Name className="block strong">{name}</Name> {worth}{" "}
          {note === undefined ? null : (
            <span className={`customer-note strong ${mark === "lost" ? "lost" : ""}`}>{note}</span>
          )}
        </span>
        {onPress === undefined ? null : <span className="only-read">. Search for similar products</span>}
      </Card>
      {onShowHistory === undefined ? null : (
        <IconButton
          className="customer-history"
          name={`History of ${name}`}
          title="History"
          Icon={History}
          onClick={onShowHistory}
        />
      )}
    </li>
  );
}
