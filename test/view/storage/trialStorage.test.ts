import "fake-indexeddb/auto";
import { IDBFactory } from "fake-indexeddb";
import { openDB } from "idb";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { runTrial } from "../../../src/drill/runTrial.ts";
import { dropStoredTrials, TRIAL_DATABASE_NAME } from "../../../src/view/storage/trialDatabase.ts";
import { createTrialStorage, LOOKUP_TIMEOUT_MS, TrialStorage } from "../../../src/view/storage/trialStorage.ts";

const RESULT = runTrial({ kind: "sequence", setup: { cluster: { leader: "r1" } }, steps: [] });

beforeEach(() => void vi.stubGlobal("indexedDB", new IDBFactory()));
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

const muteWarnings = () => vi.spyOn(console, "warn").mockImplementation(() => undefined);

it("gives a result back to the same build only", async () => {
  await new TrialStorage("one").save("task", RESULT);
  expect(await new TrialStorage("one").find("task")).toEqual(RESULT);
  expect(await new TrialStorage("one").find("other task")).toBeUndefined();
  expect(await new TrialStorage("two").find("task")).toBeUndefined();
});

it("does not exist without a build", () => {
  expect(createTrialStorage()).toBeUndefined();
});

it("evicts the oldest results beyond its size", async () => {
  const storage = new TrialStorage("one", 3.5 * JSON.stringify(RESULT).length);
  await Promise.all(["a", "b", "c"].map((key) => storage.save(key, RESULT)));
  for (const key of ["d", "e"]) await storage.save(key, RESULT);
  const found = await Promise.all(["a", "b", "c", "d", "e"].map((key) => storage.find(key)));
  expect(found).toEqual([undefined, undefined, RESULT, RESULT, RESULT]);
});

it.each([["{}"], ["{"], [undefined]])("ignores a result that has changed to %s, and stores it again", async (json) => {
  const storage = new TrialStorage("one");
  await storage.save("task", RESULT);
  const database = await openDB(TRIAL_DATABASE_NAME);
  const cursor = await database.transaction("trials", "readwrite").store.openCursor();
  await cursor?.update({ ...cursor.value, json });
  database.close();
  expect(await storage.find("task")).toBeUndefined();
  await storage.save("task", RESULT);
  expect(await storage.find("task")).toEqual(RESULT);
});

it("replaces a database that it cannot read, in time for the next visit", async () => {
  const warn = muteWarnings();
  (await openDB(TRIAL_DATABASE_NAME, 1)).close();
  expect(await new TrialStorage("one").find("task")).toBeUndefined();
  await new TrialStorage("one").save("task", RESULT);
  expect(await new TrialStorage("one").find("task")).toEqual(RESULT);
  expect(warn).toHaveBeenCalledOnce();
});

it("gives its space back and stops writing when storage is full", async () => {
  const warn = muteWarnings();
  const storage = new TrialStorage("one");
  await storage.save("a", RESULT);
  vi.spyOn(IDBObjectStore.prototype, "add").mockImplementation(() => {
    throw new DOMException("Full.", "QuotaExceededError");
  });
  for (const key of ["b", "c"]) await storage.save(key, RESULT);
  expect(warn).toHaveBeenCalledOnce();
  await expect.poll(() => indexedDB.databases()).toEqual([]);
});

it("misses when storage is forbidden", async () => {
  muteWarnings();
  vi.stubGlobal("indexedDB", undefined);
  const storage = new TrialStorage("one");
  await storage.save("task", RESULT);
  expect(await storage.find("task")).toBeUndefined();
});

it("waits only once for a database that never opens", async () => {
  vi.useFakeTimers();
  vi.spyOn(indexedDB, "open").mockReturnValue(new IDBOpenDBRequest());
  const storage = new TrialStorage("one");
  const first = storage.find("a");
  await vi.advanceTimersByTimeAsync(LOOKUP_TIMEOUT_MS);
  expect([await first, await storage.find("b")]).toEqual([undefined, undefined]);
});

it("can be deleted to make space while it is open, and then goes on", async () => {
  const storage = new TrialStorage("one");
  await storage.save("a", RESULT);
  expect([await dropStoredTrials(), await dropStoredTrials()]).toEqual([true, false]);
  await storage.save("b", RESULT);
  expect([await storage.find("a"), await storage.find("b")]).toEqual([undefined, RESULT]);
});
