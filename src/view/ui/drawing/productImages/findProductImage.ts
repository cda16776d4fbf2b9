/** Chooses an icon for a catalogue product or a user-created product. */
import { catalogue } from "../../../../data/datasets/catalogue.ts";
import { productPictures } from "../../../../data/datasets/products.ts";
import type { ItemPayload } from "../../../../model/protocol/item.ts";

/** Icons by keyword for lesson products, which have no catalogue category. The first match wins. */
const LESSON_IMAGES = [
  ["sandal", "sandals"],
  ["boot", "winterBoot"],
  ["shoe", "trailShoe"],
] as const;

/** Maps category, then product name, to icon name. */
const PICTURES = productPictures();

/** The last word of a name before any size or addition, which says what the product is: "Watering can 9 l" is a can. */
function extractHeadNoun(name: string): string | undefined {
  return name
    .toLowerCase()
    .split(/,| \d| for | with /)[0]
    ?.trim()
    .split(" ")
    .at(-1);
}

/**
 * The name of an item's icon in `goods.svg`, if any. A user-created product borrows the icon of the first product in
 * its category with the same noun, or else the category's icon.
 */
export function findProductImage(payload: ItemPayload): string | undefined {
  if (payload.kind !== "product") return undefined;
  const { category, name, description } = payload;
  const imagesByName = PICTURES.get(category);
  if (imagesByName === undefined) {
    const text = `${name} ${description}`.toLowerCase();
    return LESSON_IMAGES.find(([word]) => text.includes(word))?.[1];
  }
  return (
    imagesByName.get(name) ??
    [...imagesByName].find(([knownName]) => extractHeadNoun(knownName) === extractHeadNoun(name))?.[1] ??
    catalogue.find((section) => section.category === category)?.image
  );
}
