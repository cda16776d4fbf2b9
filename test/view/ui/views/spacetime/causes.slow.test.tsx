// Every place that reports a lost write, a stale read or a violation leads to its tested causes. The session is real.
import { act, cleanup, render, screen, waitFor, within } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import { describe, expect, it, vi } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { type Micros, seconds } from "../../../../../src/base/units.ts";
import { linkFragment, readLink } from "../../../../../src/data/link/link.ts";
import type { RunInputs } from "../../../../../src/model/protocol/session.ts";
import { App } from "../../../../../src/view/ui/shell/App.tsx";
import { captureOpenRun, openRunContent } from "../../../../../src/view/ui/shell/share/runContent.ts";
import { STORIES, STORY_ITEM } from "../../../../support/diagramStories.ts";
import { createHeadlessPage } from "../../../../support/headlessPage.ts";
// Preload the lazy modules, so that tests do not have to wait for them.
import "../../../../support/renderApp.tsx";
import "../../../../../src/view/ui/views/spacetime/Spacetime.tsx";

const LOSS_SUMMARY = /lost because.*asynchronous.*partition/;

async function renderRun(inputs: RunInputs, at: Micros) {
  const page = await createHeadlessPage();
  await page.session.open(inputs, at);
  await vi.waitFor(() => expect(page.store.getState().virtualNow).toBe(at));
  localStorage.clear();
  render(<App services={page} />);
  return { ...page, user: userEvent.setup() };
}

const renderLoss = () => renderRun(STORIES.lostWrite, seconds(3.3));

type RenderedRun = Awaited<ReturnType<typeof renderRun>>;

async function findAnswer({ store }: RenderedRun, summary: RegExp) {
  expect(store.getState().why).toMatchObject({ kind: "outcome" });
  const answer = within(await screen.findByRole("region", { name: "Why" }));
  expect(await answer.findByText(summary)).toBeVisible();
  return answer;
}

async function explainLoss(page: RenderedRun) {
  await page.user.click(await screen.findByRole("button", { name: "Why?" }));
  return await findAnswer(page, LOSS_SUMMARY);
}

async function findOperations({ store }: RenderedRun) {
  act(() => {
    store.patchState({ chosenItem: STORY_ITEM });
    store.getState().openPanel("write");
  });
  return within(await screen.findByRole("region", { name: "Writes and reads" }));
}

describe("the causes are reached", () => {
  it("from the story of an asynchronous loss", async () => {
    const page = await renderLoss();
    expect(await screen.findByRole("heading", { name: /acknowledged write was lost/ })).toBeVisible();
    await explainLoss(page);
  });

  it("from the list of lost writes", async () => {
    const page = await renderLoss();
    act(() => page.store.getState().openDialog({ kind: "writes", list: "lost" }));
    await page.user.click(await screen.findByRole("button", { name: /^Why\? Lost/ }));
    await findAnswer(page, LOSS_SUMMARY);
    expect(screen.queryByRole("dialog")).toBeNull();
  });

  it.each([
    ["a write at risk", seconds(2.9), /at risk because.*asynchronous.*partition/],
    ["a lost write", seconds(3.3), LOSS_SUMMARY],
  ])("from the row of %s in the Write panel", async (_, at, summary) => {
    const page = await renderRun(STORIES.lostWrite, at);
    await page.user.click(await (await findOperations(page)).findByRole("button", { name: /^Why\? c1/ }));
    await findAnswer(page, summary);
  });

  it("from the row of a stale read in the Write panel, and from no other row", async () => {
    const page = await renderRun(STORIES.staleRead, seconds(3));
    const operations = await findOperations(page);
    expect(await operations.findAllByRole("listitem")).toHaveLength(3);
    await page.user.click(operations.getByRole("button", { name: /^Why\?/ }));
    await findAnswer(page, /c2.*stale because/);
  });

  it("from the guarantees", async () => {
    const page = await renderLoss();
    act(() => page.store.getState().openDialog({ kind: "verdicts" }));
    await page.user.click(await screen.findByRole("button", { name: /^Why\? .*lost/i }));
    await findAnswer(page, LOSS_SUMMARY);
    expect(screen.queryByRole("dialog")).toBeNull();
  });
});

describe("the answer", () => {
  it("begins with the summary, has a row for each cause, and keeps the chain of events closed", async () => {
    const page = await renderLoss();
    const answer = await explainLoss(page);
    expect(answer.getAllByRole("paragraph")[0]).toHaveTextContent(LOSS_SUMMARY);
    const rows = answer.getAllByRole("button", { name: /^Open this replay/ }).map((button) => button.closest("li"));
    expect(rows.map((row) => row?.textContent)).toEqual([
      expect.stringMatching(/asynchronous.*nothing lost/),
      expect.stringMatching(/partition.*nothing lost/),
    ]);
    const details = assertDefined(answer.getByText("Details").closest("details"), "the details");
    expect(details).not.toHaveAttribute("open");
    await page.user.click(answer.getByText("Details"));
    expect((await within(details).findAllByRole("button"))[0]).toBeVisible();
  });

  it("stands beside the victim's steps", async () => {
    await explainLoss(await renderLoss());
    const steps = within(await screen.findByRole("list", { name: "Steps" }));
    expect(steps.getByRole("button", { name: /^2\.000 s: c1/ })).toBeVisible();
  });

  it("opens a replay without the loss, and keeps the old run as a branch", async () => {
    const page = await renderLoss();
    const { session, store, user } = page;
    const answer = await explainLoss(page);
    await user.click(answer.getByRole("button", { name: /^Open this replay.*asynchronous/ }));
    await waitFor(() => expect(store.getState().branches).toHaveLength(1));
    expect(store.getState().branches[0]?.inputs).toEqual(STORIES.lostWrite);
    expect(store.getState().currentBranch.name).toMatch(/asynchronous/);
    expect((await session.query("writeList", {})).lost).toEqual([]);
    await waitFor(() => expect(store.getState().why).toBeUndefined());
  });

  it("is open again in a link, although the sequence number of a loss is a fraction", async () => {
    const page = await renderLoss();
    await explainLoss(page);
    const { why } = page.store.getState();
    expect(why).toMatchObject({ sequence: expect.toSatisfy((sequence: number) => !Number.isInteger(sequence)) });
    const link = readLink(linkFragment(await captureOpenRun(page)));
    if (!link.ok) throw new Error(link.problem);
    cleanup();
    const other = await renderRun(STORIES.quorumWrite, seconds(1));
    await act(() => openRunContent(other, link.content, true));
    expect(other.store.getState().why).toEqual(why);
    await findAnswer(other, LOSS_SUMMARY);
  });
});
