import { act, screen } from "@testing-library/react";
import { describe, expect, test } from "vitest";
import { undoRun } from "../../../../../../src/view/controllers/runLifecycle.ts";
import { loadTypedLogs, MAX_EARLIER_LOGS, storeUnfinishedLogs } from "../../../../../../src/view/storage/typedLogs.ts";
import { createRow } from "../../../../../../src/view/ui/views/logs/editor/drafts.ts";
import { FIGURE_7_LOGS } from "../../../../../support/initialLogScenarios.ts";
import { refuseLocalStorage } from "../../../../../support/refuseLocalStorage.ts";
import { renderDialogs } from "../../../../../support/renderDialogs.tsx";

const logField = (name: string) =>
  screen.getByRole<HTMLInputElement>("textbox", { name: new RegExp(`^Log of ${name}`) });
const readRows = () => screen.getAllByRole<HTMLInputElement>("textbox", { name: /^Log of/ }).map(({ value }) => value);

async function openEditor() {
  const page = await renderDialogs();
  const open = async () => {
    act(() => page.store.getState().openDialog({ kind: "logs" }));
    await screen.findByRole("dialog", { name: "Edit logs" });
  };
  const paste = async (text: string, name = "r1") => {
    await page.user.click(logField(name));
    await page.user.paste(text);
  };
  const press = (name: string) => page.user.click(screen.getByRole("button", { name }));
  const start = () => press("Start from these logs");
  const startedLogs = () => page.session.opened.at(-1)?.inputs.config.cluster.initialLogs;
  await open();
  return { ...page, open, paste, press, start, startedLogs };
}

describe("the log editor", () => {
  test("starts Figure 7 paused at time 0 in the Logs view, as one undoable step", async () => {
    const { press, start, startedLogs, session, store, services } = await openEditor();
    await press("Raft’s Figure 7");
    await start();
    expect(startedLogs()?.map(({ terms }) => terms.join(" "))).toEqual(FIGURE_7_LOGS);
    expect([session.opened.at(-1)?.at, session.frame.isPlaying, store.getState().view]).toEqual([0, false, "logs"]);
    await act(() => undoRun(services));
    expect([startedLogs(), store.getState().view]).toEqual([undefined, "stage"]);
  });

  test("pads an exercise that begins at a later index, and gives it back as it was pasted", async () => {
    const { paste, start, startedLogs, emit, open, press } = await openEditor();
    await paste("   3 4\r\nS1: 3\r\nS2: 3, 4\r\nS3: 3 5\r\n");
    expect(screen.getByText(/Before index 3, every log is filled with entries of term 3/)).toBeTruthy();
    await start();
    expect(startedLogs()?.map(({ terms }) => terms.join(" "))).toEqual(["3 3 3", "3 3 3 4", "3 3 3 5"]);
    await emit();
    await open();
    await press("Starting logs");
    expect(readRows()).toEqual(["3", "3 4", "3 5"]);
    expect(logField("r2 S2")).toBeTruthy();
  });

  test("forgets the first index of an exercise when another is pasted over it", async () => {
    const { paste, user, startedLogs } = await openEditor();
    await paste("index 10 11\n3\n3 4\n3 4");
    await paste("5 6 7\n5 8\n5 8");
    await user.keyboard("{Enter}");
    expect(startedLogs()?.[0]?.terms).toEqual([5, 6, 7]);
  });

  test("moves to the next row with Enter, and starts from the last one", async () => {
    const { press, user, startedLogs } = await openEditor();
    await press("Clear");
    await user.type(logField("r1"), "1 2{Enter}1 2{Enter}1{Enter}");
    expect(startedLogs()?.map(({ terms }) => terms.join(" "))).toEqual(["1 2", "1 2", "1"]);
  });

  test("points to an impossible entry, refuses to start, and keeps the text when it is closed", async () => {
    const { paste, start, session, user, open } = await openEditor();
    await paste("1\n1 1 2\n1 2 2");
    await start();
    expect(session.opened).toEqual([]);
    const field = screen.getByRole("textbox", { description: /r2 and r3 both have term 2 at index 3/ });
    expect([field, document.activeElement, field.getAttribute("aria-invalid")]).toEqual([
      logField("r3"),
      field,
      "true",
    ]);
    expect(document.querySelector("[data-invalid]")?.textContent).toBe("2");
    await user.keyboard("{Escape}");
    await open();
    expect(readRows()).toEqual(["1", "1 1 2", "1 2 2"]);
  });

  test.each([
    ["1 ".repeat(500_000), /the text is too long/],
    ["1\n".repeat(10), /10 replicas. The limit is 9/],
  ])("refuses an oversized paste (%#)", async (text, reason) => {
    const { paste, press } = await openEditor();
    await press("Clear");
    await paste(text);
    expect(screen.getByText(reason)).toBeTruthy();
    expect(readRows()).toEqual(["", "", ""]);
  });

  test.each([
    ["1 ".repeat(41), /ends at index 41, but the limit is 40/],
    ["11144", /“11144” is not a term/],
    ["1 0", /“0” is not a term/],
    ["1 - 2", /“-” is not a term/],
  ])("explains a row that is too large or malformed (%#)", async (text, description) => {
    const { paste, press } = await openEditor();
    await press("Clear");
    await paste(text, "r2");
    expect(screen.getByRole("textbox", { description })).toBe(logField("r2"));
  });

  test("shows the defaults of the optional fields, and keeps a vote with its candidate when a row is removed", async () => {
    const { paste, user, press, start, startedLogs, session } = await openEditor();
    await paste("5\n5 6 7\n5 8\n5 8");
    await user.click(screen.getByRole("switch"));
    const lastField = (label: string) => screen.getAllByLabelText<HTMLInputElement>(label).at(-1) ?? document.body;
    expect(lastField("Current term").getAttribute("placeholder")).toBe("8");
    await user.selectOptions(lastField("Voted for"), "r3");
    await user.click(lastField("Down"));
    await press("Remove r1");
    expect(document.activeElement).toBe(logField("r1"));
    await start();
    expect(startedLogs()?.at(-1)).toEqual({ terms: [5, 8], currentTerm: 8, votedFor: 2 });
    expect(session.opened.at(-1)?.inputs.commands).toMatchObject([{ at: 0, command: { kind: "crash", replicaId: 3 } }]);
  });
});

describe("typed logs", () => {
  const draftOf = (terms: string) => ({ rows: [createRow(terms)], firstIndex: "" });

  test("are stored with their labels and first index, without a copy for each key", async () => {
    const { paste, user } = await openEditor();
    await paste("3 4\nS1: 3\nS2: 3 4");
    await user.keyboard(" 4 5");
    expect(JSON.parse(localStorage.getItem("replicascope-typed-logs") ?? "")).toEqual({
      unfinished: { rows: [createRow("3", "S1"), createRow("3 4 4 5", "S2")], firstIndex: "3" },
      earlier: [],
    });
  });

  test.each(["Raft’s Figure 7", "Clear", "Remove r1"])("come back with Undo after %s", async (name) => {
    const { paste, press } = await openEditor();
    await paste("1 2\n1");
    await press(name);
    await press("Undo");
    expect([readRows(), document.activeElement]).toEqual([["1 2", "1"], logField("r1")]);
    expect(loadTypedLogs().unfinished?.rows).toHaveLength(2);
  });

  test("can be chosen again after an example has replaced them and the editor was closed", async () => {
    const { paste, press, user, open } = await openEditor();
    await paste("S1: 1 2\nS2: 1");
    await press("Raft’s Figure 7");
    await user.keyboard("{Escape}");
    await open();
    await user.selectOptions(screen.getByRole("combobox", { name: /^Your earlier logs/ }), "S1 1 2 / S2 1");
    expect(readRows()).toEqual(["1 2", "1"]);
  });

  test("of another tab are kept, up to the limit", async () => {
    const { paste, user } = await openEditor();
    await paste("1 2\n1");
    for (let term = 1; term <= MAX_EARLIER_LOGS + 1; term += 1) storeUnfinishedLogs(draftOf(String(term)));
    await user.keyboard(" 3");
    const { unfinished, earlier } = loadTypedLogs();
    expect([unfinished?.rows[1]?.terms, earlier[0], earlier.length]).toEqual(["1 3", draftOf("21"), MAX_EARLIER_LOGS]);
  });

  test("stay in the page, with a warning, while the browser refuses them", async () => {
    const { paste, user, open } = await openEditor();
    const refusal = refuseLocalStorage();
    await paste("1 2\n1");
    await user.keyboard("{Escape}");
    await open();
    expect(readRows()).toEqual(["1 2", "1"]);
    expect(screen.getByText(/cannot save what you type/)).toBeVisible();
    refusal.end();
    await user.type(logField("r2"), " 2");
    expect(screen.queryByText(/cannot save what you type/)).toBeNull();
  });
});
