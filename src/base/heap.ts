/** A binary heap: `pop` takes the first item by `isBefore`, a strict and total order, so that runs are repeatable. */
export class Heap<T> {
  private readonly items: T[] = [];
  private readonly isBefore: (a: T, b: T) => boolean;

  constructor(isBefore: (a: T, b: T) => boolean) {
    this.isBefore = isBefore;
  }

  get size(): number {
    return this.items.length;
  }

  peek(): T | undefined {
    return this.items[0];
  }

  /** All items, in an order that depends on earlier pushes and pops; so it is for display only. */
  unordered(): readonly T[] {
    return this.items;
  }

  sorted(): readonly T[] {
    return this.items.slice().sort((a, b) => (this.isBefore(a, b) ? -1 : 1));
  }

  push(item: T): void {
    const items = this.items;
    let index = items.length;
    items.push(item);
    while (index > 0) {
      const parent = (index - 1) >> 1;
      const parentItem = items[parent];
      if (parentItem === undefined || !this.isBefore(item, parentItem)) break;
      items[index] = parentItem;
      index = parent;
    }
    items[index] = item;
  }

  pop(): T | undefined {
    const items = this.items;
    const first = items[0];
    const last = items.pop();
    if (last !== undefined && items.length > 0) this.sink(last);
    return first;
  }

  retain(shouldKeep: (item: T) => boolean): void {
    const keptItems = this.items.filter(shouldKeep);
    this.items.length = 0;
    for (const item of keptItems) this.push(item);
  }

  private sink(item: T): void {
    const items = this.items;
    const size = items.length;
    let index = 0;
    for (;;) {
      const leftIndex = 2 * index + 1;
      if (leftIndex >= size) break;
      const rightIndex = leftIndex + 1;
      const leftItem = items[leftIndex];
      const rightItem = items[rightIndex];
      if (leftItem === undefined) break;
      const prefersRight = rightItem !== undefined && this.isBefore(rightItem, leftItem);
      const child = prefersRight ? rightItem : leftItem;
      if (child === undefined || !this.isBefore(child, item)) break;
      items[index] = child;
      index = prefersRight ? rightIndex : leftIndex;
    }
    items[index] = item;
  }
}
