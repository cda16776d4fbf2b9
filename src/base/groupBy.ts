/** Groups items by a key. `Map.groupBy` is missing from the oldest supported browsers. */
import { group } from "d3-array";

export type Group<Item> = readonly [Item, ...Item[]];

/** The items that share a key, in the order in which the keys first appear. */
export function groupBy<Item>(items: Iterable<Item>, keyOf: (item: Item) => string): readonly Group<Item>[] {
  const groups: (readonly Item[])[] = [...group(items, (item) => keyOf(item)).values()];
  // No group is empty, but only this check proves it to the type checker.
  return groups.filter((members): members is Group<Item> => members.length > 0);
}
