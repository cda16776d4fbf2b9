// Two tabs never share an autosave.
import { describe, expect, it } from "vitest";
import { claimTabId, readTabId, type TabPlatform } from "../../../src/view/storage/tabId.ts";

/** The storage of one tab and the locks of all of them. */
function tabOf(held: Set<string>, stored = new Map<string, string>()) {
  let ids = 0;
  const request = async (name: string, _: unknown, hold: (lock: Lock | null) => Promise<void>) => {
    if (held.has(name)) return hold(null);
    held.add(name);
    return hold({ name, mode: "exclusive" });
  };
  const platform = {
    storage: {
      getItem: (key: string) => stored.get(key) ?? null,
      setItem: (key: string, value: string) => void stored.set(key, value),
    },
    locks: { request },
    freshId: () => {
      ids += 1;
      return `${stored.size === 0 ? "first" : "later"}-${held.size}-${ids}`;
    },
  } satisfies TabPlatform;
  return { platform, stored };
}

describe("a tab", () => {
  it("keeps its id over a reload", async () => {
    const tab = tabOf(new Set());
    const id = await claimTabId(tab.platform, true);
    expect(readTabId(tab.platform.storage)).toBe(id);
    // The reload ends the old page, and its lock with it.
    const reloaded = tabOf(new Set(), tab.stored);
    expect(await claimTabId(reloaded.platform, true)).toBe(id);
  });

  it("gets a new id when it is duplicated or does not resume its run", async () => {
    const held = new Set<string>();
    const tab = tabOf(held);
    const id = await claimTabId(tab.platform, true);
    const copy = tabOf(held, new Map(tab.stored));
    const other = await claimTabId(copy.platform, true);
    expect(other).not.toBe(id);
    expect(readTabId(copy.platform.storage)).toBe(other);
    expect(await claimTabId(tabOf(new Set(), new Map(tab.stored)).platform, false)).not.toBe(id);
  });

  it("works without storage and locks", async () => {
    const platform: TabPlatform = { storage: undefined, locks: undefined, freshId: () => "alone" };
    expect(readTabId(undefined)).toBeUndefined();
    expect(await claimTabId(platform, true)).toBe("alone");
  });
});
