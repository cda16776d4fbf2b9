// A released run whose digest comes from reading a Windows-1252 file as Latin-1 still opens on the page.
import "fake-indexeddb/auto";
import { screen, waitFor } from "@testing-library/react";
import { deleteDB } from "idb";
import { afterEach, describe, expect, it, onTestFinished } from "vitest";
import { seconds } from "../../../../../src/base/units.ts";
import { datasetByName } from "../../../../../src/data/datasets/dataset.ts";
import { unloadAllBut } from "../../../../../src/data/datasets/loadedDatasets.ts";
import { replay } from "../../../../../src/model/history/replay.ts";
import "../../../../../src/view/ui/files/importVectors/ImportDialog.tsx";
import { storeVectors } from "../../../../../src/view/ui/files/importVectors/storedVectors.ts";
import { openRequestedContent } from "../../../../../src/view/ui/shell/share/initialRun.ts";
import { openFile } from "../../../../../src/view/ui/shell/share/openFile.ts";
import fixture from "../../../../released/windows-1252.json";
import { renderDialogs } from "../../../../support/renderDialogs.tsx";
import type { RenderedPart } from "../../../../support/renderPart.tsx";
import { readVectorTable } from "../../../../support/sampleVectorFiles.ts";

const [misreadRun, correctRun] = fixture.runs;
if (misreadRun === undefined || correctRun === undefined) throw new Error("The fixture has two runs.");

const MISREAD_DIGEST = "73afa212fe61bdb6";
const NOTICE = /^prices\.csv is now read differently than when this run was made/;

async function renderPage(): Promise<RenderedPart> {
  const app = await renderDialogs();
  // A page unloads unused vectors after a delay, which must not hit the vectors of a later test.
  onTestFinished(() => {
    app.session.inputs = () => Promise.reject(new Error("The test has ended."));
  });
  return app;
}

/** Emits frames, which a run needs to finish opening, until `text` is shown. */
async function waitForNotice({ emit }: RenderedPart, text: RegExp): Promise<void> {
  await waitFor(async () => {
    await emit();
    expect(screen.getByText(text)).toBeVisible();
  });
}

/** Replays the one run that was opened to its saved time. */
function hashOpenedRun({ session }: RenderedPart): string | undefined {
  expect(session.opened).toHaveLength(1);
  const inputs = session.opened[0]?.inputs;
  return inputs && replay(inputs, datasetByName(inputs.config.workload.dataset), seconds(1)).hash();
}

afterEach(async () => {
  unloadAllBut([]);
  await deleteDB("replicascope");
});

describe.each([
  {
    source: "link",
    open: ({ services }: RenderedPart) =>
      openRequestedContent(services, { pathname: "/", search: "", hash: `#${misreadRun.link}` }),
  },
  {
    source: "exported file",
    open: ({ services }: RenderedPart) => openFile(services, new File([misreadRun.file], "run.json")),
  },
])("the $source of a run with misread texts", ({ open }) => {
  it("keeps its hash with the browser's copy of the vectors", async () => {
    // The fixture has one character for each byte, which is how Latin-1 reads the file.
    const table = await readVectorTable("prices.csv", fixture.bytes);
    expect(table.data.digest).toBe(MISREAD_DIGEST);
    const app = await renderPage();
    await storeVectors(app.services, table);
    const opening = open(app);
    await waitForNotice(app, /^(Opened|Started)/);
    await opening;
    expect(hashOpenedRun(app)).toBe(misreadRun.runHash);
    expect(screen.queryByText(NOTICE)).toBeNull();
  });

  it("opens from its file with the correct texts and a notice", async () => {
    const app = await renderPage();
    await open(app);
    const file = new File([Buffer.from(fixture.bytes, "latin1")], "prices.csv");
    await app.user.upload(await screen.findByLabelText(/^Choose a file/), file);
    await waitForNotice(app, NOTICE);
    expect(hashOpenedRun(app)).toBe(correctRun.runHash);
  });
});
