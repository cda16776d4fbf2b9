// Loading one's own vectors as a person does: chosen, read, looked at, and only then a run. Whatever is wrong with a file, the run that is
// open goes on untouched.

import { screen, waitFor, within } from "@testing-library/react";
import { gzipSync } from "fflate";
import { afterEach, describe, expect, it } from "vitest";
import { seconds } from "../../../../src/base/units.ts";
import { isInMemory, unloadAllBut } from "../../../../src/data/loaded.ts";
import type { DataFileResult, ReadElsewhere } from "../../../../src/data/reading.ts";
import type { FileChoices, LoadedData } from "../../../../src/model/protocol/dataset.ts";
import "../../../../src/view/ui/load/LoadDialog.tsx";
import "../../../../src/view/ui/load/OwnQuestion.tsx";
import { openFile } from "../../../../src/view/ui/share/files.ts";
import { aConfig, aFrame } from "../../../support/frames.ts";
import { ownJsonLines, ownNumpy, ownRow, tableIn } from "../../../support/ownVectors.ts";
import { renderApp } from "../../../support/renderApp.tsx";

// Many clicks each, on a machine that may be busy with other things.

afterEach(() => {
  unloadAllBut([]);
});

type App = Awaited<ReturnType<typeof renderApp>>;

function jsonLines(name = "items.jsonl", text = ownJsonLines()): File {
  return new File([text], name);
}

/** The dialog, opened from the menu. */
async function openDialog({ user }: App) {
  await user.click(screen.getByRole("button", { name: "Menu" }));
  await user.click(await screen.findByRole("menuitem", { name: "Load your own vectors…" }));
  return within(await screen.findByRole("dialog", { name: "Your own vectors" }));
}

async function choose({ user }: App, file: File) {
  await user.upload(await screen.findByLabelText(/^Choose (a|another) file/), file);
}

/** A row of the preview: id and text, and the first numbers of row `at` of the file, rounded. */
function rowOf(at: number, words: string): string {
  const numbers = ownRow(at).slice(0, 3);
  return `${words} ${numbers.map((value) => Number(value.toPrecision(4))).join(" ")} …`;
}

describe("the dialog", () => {
  it("shows what was read, and starts a run of it when the person says so", async () => {
    const app = await renderApp();
    const dialog = await openDialog(app);
    expect(dialog.getByText(/The file stays on this machine/)).toBeVisible();
    await choose(app, jsonLines());
    const start = await dialog.findByRole("button", { name: "Start the run" });
    expect(start).toHaveFocus();
    const facts = dialog.getAllByRole("definition").map((fact) => fact.textContent);
    expect(facts).toEqual(
      expect.arrayContaining([
        "100",
        "6",
        "90 (the first 90 %)",
        "10, and rows again",
        expect.stringMatching(/^about \d+ kB/),
      ]),
    );
    expect(dialog.getByRole("row", { name: rowOf(0, "row-0 größe 0") })).toBeVisible();
    expect(dialog.getByRole("row", { name: /^row-4 👩‍👩‍👧 family 4 /u })).toBeVisible();
    expect(app.session.opened).toEqual([]);
    await app.user.click(start);
    await waitFor(() => expect(app.session.opened).toHaveLength(1));
    const dataset = app.session.opened[0]?.inputs.config.workload.dataset;
    expect(app.session.opened[0]?.at).toBe(seconds(5));
    expect(dataset).toMatchObject({ file: "items.jsonl", rows: 100, dimension: 6 });
    expect(await screen.findByText("A run of items.jsonl started. Your run is kept.")).toBeVisible();
    expect(screen.queryByRole("dialog")).toBeNull();
  });

  it("offers the columns of the file for others than were read, and goes back to what was read", async () => {
    const app = await renderApp();
    const dialog = await openDialog(app);
    await choose(app, jsonLines());
    await app.user.click(await dialog.findByRole("button", { name: "Other columns …" }));
    expect(dialog.getByText("The file has id, text, embedding.")).toBeVisible();
    expect(dialog.queryByRole("button", { name: "Another file" })).toBeNull();
    await app.user.click(dialog.getByRole("button", { name: "Back" }));
    expect(dialog.getByRole("button", { name: "Start the run" })).toHaveFocus();
  });

  it("says in one sentence what is wrong with a file; nothing is opened, and another can be chosen", async () => {
    const app = await renderApp();
    const dialog = await openDialog(app);
    await choose(app, jsonLines("items.jsonl", `${ownJsonLines(3)}\n{"id":"x","embedding":[1,2]}`));
    expect(
      await dialog.findByText(/^Row 4 has 2 numbers; the rows before it have 6\. Ids: .* Vectors: /),
    ).toBeVisible();
    await choose(app, new File([ownNumpy().slice(0, 300)], "vectors.npy"));
    expect(await dialog.findByText(/byte/)).toBeVisible();
    expect(app.session.opened).toEqual([]);
    await choose(app, new File([ownNumpy()], "vectors.npy"));
    expect(await dialog.findByRole("row", { name: rowOf(0, "0 none") })).toBeVisible();
    await app.user.keyboard("{Escape}");
    await waitFor(() => expect(screen.queryByRole("dialog")).toBeNull());
    expect(app.session.opened).toEqual([]);
  });

  it("asks which columns it cannot know, and reads those", async () => {
    const app = await renderApp();
    const dialog = await openDialog(app);
    const text = ownJsonLines(20).replaceAll('"embedding":', '"e5":[0.5,1.5],"minilm":').replaceAll('"id"', '"key"');
    await choose(app, jsonLines("items.jsonl", text));
    expect(await dialog.findByText(/Which of these holds the vector: e5, minilm\?/)).toBeVisible();
    await app.user.type(dialog.getByLabelText(/^Vectors:/), "minilm");
    await app.user.type(dialog.getByLabelText(/^Ids:/), "key");
    await app.user.click(dialog.getByRole("button", { name: "Read these" }));
    expect(await dialog.findByRole("row", { name: rowOf(0, "row-0 größe 0") })).toBeVisible();
    await app.user.click(dialog.getByRole("button", { name: "Start the run" }));
    await waitFor(() => expect(app.session.opened).toHaveLength(1));
    const { dataset } = app.session.opened[0]?.inputs.config.workload ?? {};
    expect(dataset).toMatchObject({ idColumn: "key", vectorColumns: "minilm" });
  });

  it("asks what parts the cells of a table, also of a compressed one", async () => {
    const app = await renderApp();
    const dialog = await openDialog(app);
    const lists = "key,e5,minilm\na,[1 2],[3 4]\nb,[2 1],[4 3]\n";
    await choose(app, new File([gzipSync(new TextEncoder().encode(lists))], "items.csv.gz"));
    expect(await dialog.findByText(/Which of these holds the vector: e5, minilm\?/)).toBeVisible();
    expect(dialog.getByText("Separator between cells")).toBeVisible();
    expect(dialog.getByText("Encoding")).toBeVisible();
  });

  it("asks for the encoding where a file needs it, and reads the file with that", async () => {
    const app = await renderApp();
    const dialog = await openDialog(app);
    const latin = Uint8Array.from("id;x;y\nTür;0,5;1,5\nTor;1,5;2,5\n", (letter) => letter.charCodeAt(0));
    await choose(app, new File([latin], "items.csv"));
    expect(await dialog.findByText(/is not UTF-8 text: choose its encoding/)).toBeVisible();
    expect(dialog.getByText("Encoding")).toBeVisible();
    await app.user.click(dialog.getByRole("button", { name: "Read these" }));
    expect(await dialog.findByText('Ids: "id". Texts: none. Vectors: "x" to "y".')).toBeVisible();
    expect(dialog.getByRole("row", { name: /^Tür / })).toBeVisible();
  });

  it("offers what makes a refused file readable, and tells what was left out", async () => {
    const app = await renderApp();
    const dialog = await openDialog(app);
    await choose(app, new File(["id;x;y\na;0,5;1\nb;nan;1\nc;0;0\na;2;0,25\nd;0,25;3\n"], "items.csv"));
    expect(await dialog.findByText(/^Row 2 \(line 3\): number 1 is not a number \(NaN\)\. Ids: /)).toBeVisible();
    await app.user.click(dialog.getByRole("button", { name: "Leave such rows out" }));
    const notes = within(await dialog.findByRole("list", { name: "What was guessed and left out" }));
    expect(notes.getByText(/^1 row with NaN or an infinity is left out/)).toBeVisible();
    expect(notes.getByText(/^1 row of zeros is left out/)).toBeVisible();
    expect(notes.getByText(/^1 row with the id of an earlier row is left out/)).toBeVisible();
    await app.user.click(dialog.getByRole("button", { name: "Start the run" }));
    await waitFor(() => expect(app.session.opened).toHaveLength(1));
    const { dataset } = app.session.opened[0]?.inputs.config.workload ?? {};
    expect(dataset).toMatchObject({ rows: 2, leavesOutNonFinite: true });
  });

  it("offers samples of a file that is too large", async () => {
    const asked: FileChoices[] = [];
    const readElsewhere: ReadElsewhere = (_file, _name, choices) => {
      asked.push(choices);
      const problem = { message: "Too many.", samples: [{ first: 12_500 }, { every: 5 }] };
      return { result: Promise.resolve({ ok: false, problem }), cancel: () => undefined };
    };
    const app = await renderApp({ readElsewhere });
    const dialog = await openDialog(app);
    await choose(app, jsonLines());
    await app.user.click(await dialog.findByRole("button", { name: "Take the first 12,500 rows" }));
    await app.user.click(await dialog.findByRole("button", { name: "Take every 5th row" }));
    expect(asked).toEqual([{}, { sample: { first: 12_500 } }, { sample: { every: 5 } }]);
  });

  it("tells how far reading is, and cancels it", async () => {
    let settle: (result: DataFileResult) => void = () => undefined;
    let tell: (share: number) => void = () => undefined;
    let cancelled = 0;
    const readElsewhere: ReadElsewhere = (_file, _name, _choices, onProgress) => {
      tell = onProgress;
      const result = new Promise<DataFileResult>((resolve) => {
        settle = resolve;
      });
      return { result, cancel: () => (cancelled += 1) };
    };
    const app = await renderApp({ readElsewhere });
    const dialog = await openDialog(app);
    await choose(app, jsonLines());
    expect(await dialog.findByText(/Reading items\.jsonl …/)).toBeVisible();
    tell(0.257);
    expect(await dialog.findByText("25 %")).toBeVisible();
    expect(dialog.getByRole("progressbar")).toHaveAttribute("value", "0.257");
    await app.user.click(dialog.getByRole("button", { name: "Cancel" }));
    expect(cancelled).toBe(1);
    expect(await dialog.findByText("Choose a file …")).toBeVisible();
    const table = await tableIn("items.jsonl", ownJsonLines());
    settle({ ok: true, table, norms: new Float64Array(100) });
    await app.emit();
    expect(dialog.queryByRole("button", { name: "Start the run" })).toBeNull();
    expect(isInMemory(table.data)).toBe(false);
  });

  it("starts many vectors with three replicas unless the person takes what more of them need", async () => {
    const small = await tableIn("big.npy", ownNumpy());
    const table = { ...small, data: { ...small.data, rows: 50_000, dimension: 384 } };
    const readElsewhere: ReadElsewhere = () => ({
      result: Promise.resolve({ ok: true, table, norms: new Float64Array([1]) }),
      cancel: () => undefined,
    });
    const app = await renderApp({ frame: aFrame({ config: aConfig(5) }), readElsewhere });
    const dialog = await openDialog(app);
    await choose(app, jsonLines("big.npy", "x"));
    expect(await dialog.findByText(/^Memory with 3 replicas$/)).toBeVisible();
    const all = dialog.getByRole("switch", { name: /^Keep all 5 replicas: about 1\.\d GB$/ });
    await app.user.click(all);
    expect(dialog.getByText(/^Memory with 5 replicas$/)).toBeVisible();
    await app.user.click(all);
    await app.user.click(dialog.getByRole("button", { name: "Start the run" }));
    await waitFor(() => expect(app.session.opened).toHaveLength(1));
    expect(app.session.opened[0]?.inputs.config.cluster.replicaCount).toBe(3);
  });
});

describe("a run that was made with a file", () => {
  it("asks for it, refuses another, and goes on with the right one", async () => {
    const { data } = await tableIn("items.jsonl", ownJsonLines());
    const app = await renderApp();
    const opened: LoadedData[] = [];
    const goOn = async (found: LoadedData) => {
      opened.push(found);
      expect(isInMemory(data)).toBe(true);
    };
    app.store.getState().openDialog({ kind: "load", request: { wanted: { by: "This link", data, goOn } } });
    const dialog = within(await screen.findByRole("dialog", { name: "One file is missing" }));
    expect(dialog.getByText("This link was made with items.jsonl (9.6 kB). Open it here to go on.")).toBeVisible();
    await choose(app, jsonLines("items.jsonl", ownJsonLines(99)));
    expect(
      await dialog.findByText(/is not the file that this run was made with: it is 99 x 6 and not 100 x 6/),
    ).toBeVisible();
    expect(opened).toEqual([]);
    await choose(app, jsonLines("renamed.jsonl"));
    await waitFor(() => expect(opened).toHaveLength(1));
    expect(opened[0]?.digest).toBe(data.digest);
    expect(screen.queryByRole("dialog")).toBeNull();
  });
});

describe("a run of before, whose file is read otherwise now", () => {
  it("opens with it under the digest that it knows, and says so", async () => {
    const { data: now } = await tableIn("items.jsonl", ownJsonLines());
    const { fileDigest: _, ...before } = { ...now, digest: "0123456789abcdef", rows: 101 };
    const app = await renderApp();
    const goOn = async (found: LoadedData) => {
      expect(found).toMatchObject({ digest: before.digest, rows: 100 });
      expect(isInMemory(before)).toBe(true);
    };
    app.store.getState().openDialog({ kind: "load", request: { wanted: { by: "This link", data: before, goOn } } });
    await choose(app, jsonLines());
    expect(await screen.findByText(/^items\.jsonl is read otherwise now .*, as 100 x 6 and not 101 x 6/)).toBeVisible();
  });
});

describe("a file that is dropped or chosen under Runs", () => {
  it("is told by its content: vectors are looked at, a scenario is opened", async () => {
    const app = await renderApp();
    await openFile(app.services, new File([`[${ownRow(1).join(",")}]\n`], "vectors.json"));
    const dialog = within(await screen.findByRole("dialog", { name: "Your own vectors" }));
    expect(await dialog.findByText(/^vectors\.json, \d+ bytes$/)).toBeVisible();
    await openFile(app.services, new File([ownNumpy()], "vectors.npy"));
    expect(await dialog.findByText(/vectors\.npy, 2\.5 kB/)).toBeVisible();
    await app.user.keyboard("{Escape}");
    expect(app.session.opened).toEqual([]);
    const scenario = { format: "replicascope-scenario", version: 1, seed: 9, actions: [] };
    await openFile(app.services, new File([JSON.stringify(scenario)], "mine.json"));
    await waitFor(() => expect(app.session.opened).toHaveLength(1));
    expect(app.session.opened[0]?.inputs.config.seed).toBe(9);
  });

  it("is a scenario only if it says so, whatever its encoding", async () => {
    const app = await renderApp();
    await openFile(app.services, new File(['{"doc 1": [0.5, 2], "doc 2": [1, 0.25]}'], "mine.json"));
    const dialog = within(await screen.findByRole("dialog", { name: "Your own vectors" }));
    expect(await dialog.findByText(/^mine\.json, \d+ bytes$/)).toBeVisible();
    await app.user.keyboard("{Escape}");
    const scenario = `\ufeff{ "format": "replicascope-scenario", "version": 1, "seed": 9, "title": "Müller" }`;
    await openFile(app.services, new File([Uint16Array.from(scenario, (each) => each.charCodeAt(0))], "mine.json"));
    await waitFor(() => expect(app.session.opened).toHaveLength(1));
    expect(app.session.opened[0]?.inputs.config.seed).toBe(9);
    const legacy = Uint8Array.from(scenario.slice(1), (each) => each.charCodeAt(0));
    await openFile(app.services, new File([legacy], "mine.json"));
    expect(await screen.findByText(/“mine\.json” cannot be opened: it is not UTF-8 text/)).toBeVisible();
  });

  it("is read whatever its ending, or called by the name of its format", async () => {
    const app = await renderApp();
    await openFile(app.services, new File(["INSERT INTO items VALUES (7, 'ant', '[0.5,1]');\n"], "shop.sql"));
    const dialog = within(await screen.findByRole("dialog", { name: "Your own vectors" }));
    expect(await dialog.findByText(/^shop\.sql, \d+ bytes$/)).toBeVisible();
    await openFile(app.services, new File([Uint8Array.of(0x80, 4, 0x95, 5, 2, 0)], "vectors.pkl"));
    expect(await dialog.findByText(/The file is a pickle of Python/)).toBeVisible();
    await app.user.keyboard("{Escape}");
    await openFile(app.services, new File(["format: replicascope-scenario\nversion: 1\n"], "mine.yaml"));
    expect(await screen.findByText(/“mine\.yaml” cannot be opened: .*YAML/)).toBeVisible();
  });

  it("asks for the vectors that a scenario is about, and opens it with them", async () => {
    const app = await renderApp();
    const scenario = {
      format: "replicascope-scenario",
      version: 1,
      seed: 9,
      workload: { dataset: { file: "items.jsonl" } },
    };
    await openFile(app.services, new File([JSON.stringify(scenario)], "mine.json"));
    expect(await screen.findByText("“mine.json” was made with items.jsonl. Open it here to go on.")).toBeVisible();
    await choose(app, jsonLines());
    await waitFor(() => expect(app.session.opened).toHaveLength(1));
    const { config } = app.session.opened[0]?.inputs ?? {};
    expect(config).toMatchObject({ seed: 9, workload: { dataset: { file: "items.jsonl", rows: 100 } } });
  });
});
