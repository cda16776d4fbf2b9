// What is evicted and when, and that a save that fails has deleted nothing.
import { deleteDB, openDB } from "idb";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { seconds } from "../../../src/base/units.ts";
import { MAX_AUTOSAVES, MAX_UNUSED_IMPORTS } from "../../../src/view/storage/eviction.ts";
import { storeLesson } from "../../../src/view/storage/lessonStorage.ts";
import type { DetailedRun } from "../../../src/view/storage/storedWork.ts";
import { claimTabId } from "../../../src/view/storage/tabId.ts";
import { TRIAL_DATABASE_NAME } from "../../../src/view/storage/trialDatabase.ts";
import { StorageFullError, WorkStorage } from "../../../src/view/storage/workStorage.ts";
import { createProfile, type Profile } from "../../support/browserStorage.ts";
import { readVectorTable, sampleJsonLines, sampleNumpyFile } from "../../support/sampleVectorFiles.ts";

let profile: Profile;
let storage: WorkStorage;
const notify = vi.fn();

beforeEach(async () => {
  profile = createProfile();
  notify.mockClear();
  storage = await WorkStorage.open(notify);
});
afterEach(() => profile.close());

/** Each run takes 100 units of the quota. */
function aRun(
  id: string,
  savedAt: number,
  { digest = id, isOwn = true, uses = "", isNamed = false } = {},
): DetailedRun {
  const details = { digest, isOwn, description: id };
  const kind = isNamed ? "named" : "auto";
  return { id, kind, name: id, savedAt, seed: 47, at: seconds(5), actions: 2, text: uses.padEnd(100), details };
}

const aTable = (rows: number) => readVectorTable(`${rows}.npy`, sampleNumpyFile(rows));
const listIds = async () => (await storage.listRuns()).toSorted((a, b) => a.savedAt - b.savedAt).map(({ id }) => id);
const listFiles = async () => (await storage.listImports()).map(({ file }) => file);

async function fillAutosaves(count: number): Promise<void> {
  for (let index = 1; index <= count; index += 1) await storage.putAutosave(aRun(`auto-${index}`, 100 + index));
}

describe("runs and imports", () => {
  it("are identical after a reload", async () => {
    const table = await readVectorTable("items.jsonl", sampleJsonLines());
    await storage.putAutosave(aRun("one", 1));
    await storage.putImport(table, 2);
    storage.close();
    const again = await WorkStorage.open(notify);
    expect(await again.getRun("one")).toEqual(aRun("one", 1));
    expect(await again.getTable(table.data.digest)).toEqual(table);
    const { digest } = table.data;
    expect(await again.listImports()).toEqual([{ digest, savedAt: 2, file: "items.jsonl", rows: 100, dimension: 6 }]);
    await again.deleteImport(digest);
    expect([await again.getTable(digest), await again.listImports()]).toEqual([undefined, []]);
  });

  it("are stored again after the browser has cleared the database", async () => {
    await storage.putAutosave(aRun("one", 1));
    await deleteDB("replicascope");
    await storage.putAutosave(aRun("two", 2));
    expect(await listIds()).toEqual(["two"]);
  });
});

describe("a tab's autosave", () => {
  it("overwrites only the state that it continues", async () => {
    await storage.putAutosave(aRun("tab", 1, { digest: "a" }));
    await storage.putAutosave(aRun("tab", 2, { digest: "b" }), "a");
    expect(await listIds()).toEqual(["tab"]);
    // A duplicated tab without locks has the same id, and knows nothing of "b".
    await storage.putAutosave(aRun("tab", 3, { digest: "c" }), "a");
    expect(await listIds()).toEqual(["left-b", "tab"]);
    await storage.putAutosave(aRun("tab", 4, { digest: "b" }));
    expect(await listIds()).toEqual(["left-c", "tab"]);
  });

  it("leaves no copy of an unchanged or named run", async () => {
    await storage.putNamedRun(aRun("named", 1, { isNamed: true }));
    await storage.putAutosave(aRun("tab", 2, { digest: "named" }));
    await storage.putAutosave(aRun("tab", 3, { digest: "default", isOwn: false }));
    await storage.putAutosave(aRun("tab", 4));
    expect(await listIds()).toEqual(["named", "tab"]);
  });

  it("stays the user's own, or unchanged, when a reloaded page writes it again", async () => {
    for (const isOwn of [true, false]) {
      await storage.putAutosave(aRun(`${isOwn}`, 1, { isOwn }));
      await storage.putAutosave(aRun(`${isOwn}`, 2, { isOwn: !isOwn }));
      expect(await storage.getRun(`${isOwn}`)).toMatchObject({ savedAt: 2, details: { isOwn } });
    }
  });
});

it("an equal run is not saved twice under one name, but another moment of it is", async () => {
  const save = (id: string, text: string) =>
    storage.putNamedRun({ ...aRun(id, Number(id), { digest: "a", isNamed: true }), name: "Monday", text });
  await Promise.all([save("1", "at 5 s"), save("2", "at 5 s"), save("3", "at 9 s")]);
  expect(await listIds()).toEqual(["2", "3"]);
});

describe("eviction", () => {
  it("takes the oldest autosave, but no named run and no autosave of an open tab", async () => {
    const open = await claimTabId(profile.openTab(), false);
    await storage.putAutosave(aRun(open, 1));
    await storage.putNamedRun(aRun("named", 2, { isNamed: true }));
    await fillAutosaves(MAX_AUTOSAVES + 3);
    expect((await listIds()).slice(0, 3)).toEqual([open, "named", "auto-3"]);
  });

  it("takes unchanged runs and copies before any other run", async () => {
    await fillAutosaves(MAX_AUTOSAVES - 1);
    for (let index = 0; index < 12; index += 1) {
      await storage.putAutosave(aRun(`unchanged-${index}`, 200 + index, { isOwn: false }));
      await storage.putAutosave(aRun(`copy-${index}`, 200 + index, { digest: "auto-9" }));
    }
    expect((await listIds()).slice(0, 3)).toEqual(["auto-1", "auto-2", "auto-3"]);
  });

  it("keeps the imports of runs and lessons, and the newest of the others", async () => {
    const [ofRun, ofLesson] = [await aTable(10), await aTable(11)];
    await storage.putImport(ofRun, 1);
    await storage.putImport(ofLesson, 2);
    await storage.putNamedRun(aRun("named", 1, { uses: ofRun.data.digest, isNamed: true }));
    storeLesson({ id: "lesson", text: `{"digest":"${ofLesson.data.digest}"}` });
    for (let rows = 20; rows <= 20 + MAX_UNUSED_IMPORTS; rows += 1) await storage.putImport(await aTable(rows), rows);
    await storage.putAutosave(aRun("tab", 30));
    expect((await listFiles()).slice(MAX_UNUSED_IMPORTS - 1)).toEqual(["21.npy", "11.npy", "10.npy"]);
  });

  it("takes an import once the last autosave that used it is gone", async () => {
    const table = await aTable(10);
    await storage.putImport(table, 1);
    await storage.putAutosave(aRun("oldest", 1, { uses: table.data.digest }));
    for (let rows = 20; rows < 20 + MAX_UNUSED_IMPORTS; rows += 1) await storage.putImport(await aTable(rows), rows);
    await fillAutosaves(MAX_AUTOSAVES);
    expect(await listFiles()).toContain("10.npy");
    await storage.putAutosave(aRun("newest", 200));
    expect(await listFiles()).not.toContain("10.npy");
  });

  it("gives up the drill's results when storage is full", async () => {
    const trials = await openDB(TRIAL_DATABASE_NAME, 1);
    trials.close();
    profile.quota.limit = 0;
    await expect(storage.putAutosave(aRun("tab", 1))).rejects.toThrow(StorageFullError);
    expect(await indexedDB.databases()).toEqual([{ name: "replicascope", version: 2 }]);
  });

  it("takes nothing for a save that fails", async () => {
    await storage.putImport(await aTable(10), 1);
    await fillAutosaves(MAX_AUTOSAVES + 1);
    const ids = await listIds();
    profile.quota.limit = 50;
    await expect(storage.putAutosave(aRun("auto-3", 200, { digest: "new" }))).rejects.toThrow(StorageFullError);
    await expect(storage.putImport(await aTable(20), 2)).rejects.toThrow(StorageFullError);
    // A value that cannot be cloned fails in the middle of the transaction.
    profile.quota.limit = Number.POSITIVE_INFINITY;
    const broken = { ...(await aTable(30)), texts: Object.assign([""], { at: () => "" }) };
    await expect(storage.putImport(broken, 3)).rejects.toMatchObject({ name: "DataCloneError" });
    expect([await listIds(), await listFiles()]).toEqual([ids, ["10.npy"]]);
  });
});

it("an earlier release's import opens while there is no space to move it, and moves later", async () => {
  const table = await aTable(10);
  const { digest } = table.data;
  const former = await openDB("replicascope-vectors", 1, {
    upgrade: (database) => void database.createObjectStore("tables", { keyPath: "digest" }),
  });
  await former.put("tables", { digest, savedAt: 5, table });
  former.close();
  profile.quota.limit = 0;
  expect(await storage.getTable(digest)).toEqual(table);
  profile.quota.limit = Number.POSITIVE_INFINITY;
  expect(await (await WorkStorage.open(notify)).listImports()).toMatchObject([{ digest, savedAt: 5 }]);
  expect(await indexedDB.databases()).toEqual([{ name: "replicascope", version: 2 }]);
});

it("says that it waits for a tab that keeps the former database open", async () => {
  await deleteDB("replicascope");
  const older = await openDB("replicascope", 1, { upgrade: (database) => void database.createObjectStore("runs") });
  const opening = WorkStorage.open(notify);
  await vi.waitFor(() => expect(notify).toHaveBeenCalledWith(expect.stringContaining("older Replicascope")));
  older.close();
  expect(await (await opening).listRuns()).toEqual([]);
});
