/** Finds the drawing of a product: the catalogue names it, also for products that people write. */
import { catalogue } from "../../../data/catalogue.ts";
import { productPictures } from "../../../data/products.ts";
import type { ItemPayload } from "../../../model/protocol/item.ts";

/** The drawings for the goods of lessons, which have no department. The first word that the product's text has applies. */
const OF_LESSONS = [
  ["sandal", "sandals"],
  ["boot", "winterBoot"],
  ["shoe", "trailShoe"],
] as const;

/** For each department, the drawings by the names of its products. */
const PICTURES = productPictures();

/** The last word of a name before any size or addition, which says what the product is: "Watering can 9 l" is a can. */
function nounOf(name: string): string | undefined {
  return name
    .toLowerCase()
    .split(/,| \d| for | with /)[0]
    ?.trim()
    .split(" ")
    .at(-1);
}

/**
 * The name of an item's drawing in `goods.svg`; undefined if it has none. A product that a person wrote looks like the
 * first one in its department with the same noun, or else has the drawing of the department.
 */
export function pictureOf(payload: ItemPayload): string | undefined {
  if (payload.kind !== "product") return undefined;
  const { category, name, description } = payload;
  const known = PICTURES.get(category);
  if (known === undefined) {
    const text = `${name} ${description}`.toLowerCase();
    return OF_LESSONS.find(([word]) => text.includes(word))?.[1];
  }
  return (
    known.get(name) ??
    [...known].find(([other]) => nounOf(other) === nounOf(name))?.[1] ??
    catalogue.find((section) => section.category === category)?.picture
  );
}
