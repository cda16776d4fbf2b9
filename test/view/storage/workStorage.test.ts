// What is evicted and when, and that a save that fails has deleted nothing.
import { deleteDB, openDB } from "idb";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { seconds } from "../../../src/base/units.ts";
import { MAX_AUTOSAVES, MAX_UNUSED_IMPORTS } from "../../../src/view/storage/eviction.ts";
import { storeLesson } from "../../../src/view/storage/lessonStorage.ts";
import type { DetailedRun } from "../../../src/view/storage/storedWork.ts";
import { claimTabId } from "../../../src/view/storage/tabId.ts";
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

  it("is deleted with its copies, which a named run is not", async () => {
    const [named, auto] = [aRun("named", 1, { digest: "a", isNamed: true }), aRun("auto", 2, { digest: "a" })];
    await storage.putNamedRun(named);
    for (const run of [auto, aRun("copy", 3, { digest: "a" }), aRun("other", 4)]) await storage.putAutosave(run);
    await storage.deleteRun(named);
    expect(await listIds()).toEqual(["auto", "copy", "other"]);
    await storage.deleteRun(auto);
    expect(await listIds()).toEqual(["other"]);
  });
});

it("a double click on Save stores one run, and another run of the same name stays", async () => {
  const save = (id: string, digest: string) =>
    storage.putNamedRun({ ...aRun(id, Number(id), { digest, isNamed: true }), name: "Monday" });
  await Promise.all([save("1", "a"), save("2", "a"), save("3", "b")]);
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

  it("makes space with an unused import, then with the oldest autosave and its import, and says so", async () => {
    const [used, unused] = [await aTable(10), await aTable(11)];
    await storage.putImport(used, 1);
    await storage.putImport(unused, 2);
    await storage.putAutosave(aRun("oldest", 1, { uses: used.data.digest }));
    await fillAutosaves(2);
    profile.quota.limit = profile.quota.measure();
    await storage.putNamedRun(aRun("first", 200, { isNamed: true }));
    expect([await listFiles(), (await listIds()).length, notify.mock.calls]).toEqual([["10.npy"], 4, []]);
    profile.quota.limit = profile.quota.measure();
    await storage.putNamedRun(aRun("second", 201, { isNamed: true }));
    expect([await listFiles(), await listIds()]).toEqual([[], ["auto-1", "auto-2", "first", "second"]]);
    expect(notify).toHaveBeenCalledExactlyOnceWith("This browser ran out of space, and deleted 1 old autosave.");
  });

  it("takes nothing for a save that fails anyway", async () => {
    await fillAutosaves(3);
    await storage.putImport(await aTable(10), 1);
    profile.quota.limit = 50;
    await expect(storage.putAutosave(aRun("auto-3", 200, { digest: "new" }))).rejects.toThrow(StorageFullError);
    await expect(storage.putImport(await aTable(20), 2)).rejects.toThrow(StorageFullError);
    // A value that cannot be cloned fails in the middle of the transaction.
    profile.quota.limit = Number.POSITIVE_INFINITY;
    const broken = { ...(await aTable(30)), texts: Object.assign([""], { at: () => "" }) };
    await expect(storage.putImport(broken, 3)).rejects.toMatchObject({ name: "DataCloneError" });
    expect([await listIds(), await listFiles()]).toEqual([["auto-1", "auto-2", "auto-3"], ["10.npy"]]);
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
