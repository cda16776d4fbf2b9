// Checks that the runs and imports that each release has stored in a browser survive the migration and later saves.
import { openDB } from "idb";
import { expect, it, onTestFinished, vi } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { registerLoadedTable, unloadAllBut } from "../../src/data/datasets/loadedDatasets.ts";
import { parseRunDocument } from "../../src/data/link/runDocument.ts";
import { WorkStorage } from "../../src/view/storage/workStorage.ts";
import { withDetails } from "../../src/view/ui/shell/share/runDetails.ts";
import { createProfile } from "../support/browserStorage.ts";
import releases from "./browser-storage.json";

/** The fixture has the bytes of a Float32Array in base 64. */
function decodeValue(_key: string, value: { $?: string; v?: string } | null): unknown {
  return value?.$ === "Float32Array"
    ? new Float32Array(Uint8Array.from(Buffer.from(value.v ?? "", "base64")).buffer)
    : value;
}

async function storeAsReleased(name: string, version: number, store: string, keyPath: string, records: unknown[]) {
  const database = await openDB(name, version, {
    upgrade: (fresh) => void fresh.createObjectStore(store, { keyPath }),
  });
  for (const record of records) await database.put(store, record);
  database.close();
}

it.each(releases)("the browser storage of model $model opens whole", async ({ runs, tables: encodedTables }) => {
  onTestFinished(createProfile().close);
  onTestFinished(() => unloadAllBut([]));
  const tables = JSON.parse(JSON.stringify(encodedTables), decodeValue);
  await storeAsReleased("replicascope", 1, "runs", "id", runs);
  await storeAsReleased("replicascope-vectors", 2, "tables", "digest", tables);
  const storage = await WorkStorage.open(vi.fn());
  expect(await storage.listRuns()).toEqual(runs);
  for (const { digest, table } of tables) {
    expect(await storage.getTable(digest)).toEqual(table);
    registerLoadedTable(table);
  }
  expect(await storage.listImports()).toHaveLength(tables.length);
  const stored = await storage.listRuns();
  for (const run of stored) {
    expect(parseRunDocument(run.text)).toMatchObject({ ok: true });
    expect(withDetails(run).details.description).toMatch(/^\d+ (replica|shard)/);
  }

  // The tab that wrote an autosave goes on with another run.
  const autosave = assertDefined(
    stored.find(({ kind }) => kind === "auto"),
    "an autosave",
  );
  await storage.putAutosave({ ...withDetails(autosave), text: "another run" });
  const texts = (await storage.listRuns()).map(({ text }) => text);
  expect(texts).toEqual(expect.arrayContaining(runs.map(({ text }) => text)));
  expect(await storage.listImports()).toHaveLength(tables.length);
});
