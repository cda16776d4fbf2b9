import type { ItemPayload } from "../../../model/protocol/item.ts";
import { Picture } from "../goods/Picture.tsx";
import { pictureOf } from "../goods/pictureOf.ts";

interface TextMarkProps {
  readonly payload: ItemPayload;
  /** Colour numbers of the writers; empty for an item without a conflict. */
  readonly hues: readonly number[];
}

/** The sign of an item: in the colour of its writer, in two colours for a mixed version, or grey without a conflict. */
export function TextMark({ payload, hues }: TextMarkProps) {
  const isDrawn = pictureOf(payload) !== undefined;
  return (
    <span className="text-mark fixed relative" aria-hidden="true">
      {hues.length === 0 ? <Picture payload={payload} /> : null}
      {hues.map((hue) => (
        <span key={hue} className="cover round" data-hue={hue}>
          {isDrawn ? <Picture payload={payload} /> : null}
        </span>
      ))}
    </span>
  );
}
