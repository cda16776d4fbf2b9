/**
 * The latest changes of a set of items, for data that is derived from the set. Each reader follows at its own pace; a
 * reader that is too far behind reads the whole set again. The log is not part of the state of a run.
 */
import type { Item } from "../../protocol/item.ts";

const MAX_CHANGES = 4_096;

/** An item before and after a change; both undefined if a delete found no item. */
export interface ItemChange {
  readonly id: string;
  readonly before: Item | undefined;
  readonly after: Item | undefined;
}

export class ChangeLog {
  #changes: ItemChange[] = [];
  /** Number of changes that are no longer remembered. */
  #forgottenCount = 0;

  /** Number of all changes so far. */
  get count(): number {
    return this.#forgottenCount + this.#changes.length;
  }

  /** Changes after the first `count`, oldest first; undefined if some of them are no longer remembered. */
  changesSince(count: number): readonly ItemChange[] | undefined {
    return count < this.#forgottenCount ? undefined : this.#changes.slice(count - this.#forgottenCount);
  }

  record(id: string, before: Item | undefined, after: Item | undefined): void {
    this.#changes.push({ id, before, after });
    if (this.#changes.length <= MAX_CHANGES) return;
    this.#changes = this.#changes.slice(MAX_CHANGES / 2);
    this.#forgottenCount += MAX_CHANGES / 2;
  }
}

const logs = new WeakMap<object, ChangeLog>();

/** The change log for the items of `owner`. The log begins with the first call. */
export function changesOf(owner: object): ChangeLog {
  let log = logs.get(owner);
  if (log === undefined) {
    log = new ChangeLog();
    logs.set(owner, log);
  }
  return log;
}

/** Notes a change of an item of `owner`, if {@link changesOf} has begun a log. Call this wherever such items change. */
export function recordItemChange(owner: object, id: string, before: Item | undefined, after: Item | undefined): void {
  logs.get(owner)?.record(id, before, after);
}
