// The similarities on screen, recomputed from the vectors that the answering replica holds.
import { act, render, screen, waitFor, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it, vi } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { clientId, replicaId } from "../../../../../src/base/ids.ts";
import { seconds } from "../../../../../src/base/units.ts";
import { sendSearch, setTextQuery } from "../../../../../src/view/controllers/search/search.ts";
import { formatProductValue } from "../../../../../src/view/narration/search/productNotes.ts";
import { formatSimilarity } from "../../../../../src/view/narration/search/similarityText.ts";
import { AppContext } from "../../../../../src/view/ui/shared/hooks/appContext.ts";
import SearchPanel from "../../../../../src/view/ui/shell/panels/search/SearchPanel.tsx";
import { useSearchPolling } from "../../../../../src/view/ui/shell/panels/search/useSearchPolling.ts";
import { createHeadlessPage } from "../../../../support/headlessPage.ts";
import { compileStaleJackets } from "../../../../support/staleJackets.ts";

const REWRITTEN = "Cloudburst rain jacket";

function Panel() {
  useSearchPolling();
  return <SearchPanel />;
}

function cosine(a: Float32Array, b: Float32Array) {
  return a.reduce((sum, value, at) => sum + value * (b[at] ?? 0), 0) / Math.hypot(...a) / Math.hypot(...b);
}

async function openPanel(cluster: object) {
  const page = await createHeadlessPage();
  await page.session.open(compileStaleJackets(cluster), seconds(2));
  await vi.waitFor(() => expect(page.store.getState()).toMatchObject({ runId: 2, virtualNow: seconds(2) }));
  await setTextQuery(page, "warm jacket for rain");
  page.store.getState().showSearch({ clientId: clientId(3) });
  render(
    <AppContext value={page}>
      <Panel />
    </AppContext>,
  );
  const items = await page.session.query("items");
  const readCopy = async (name: string | null | undefined, replica: number) => {
    const { id } = assertDefined(
      items.find(({ payload }) => payload.name === name),
      "the item",
    );
    const copies = await page.session.query("itemCopies", id);
    const { embedding, payload } = assertDefined(
      copies.find((copy) => copy.replicaId === replicaId(replica))?.searchable,
      "its copy",
    );
    const similarity = cosine(assertDefined(page.store.getState().query.vector, "the query"), embedding.values).toFixed(
      2,
    );
    return { similarity, price: formatProductValue(payload) };
  };
  /** A missing result has the similarity of the latest version, which r1 holds. */
  const expectResultsOf = async (replica: number, count: number) => {
    const rows = within(await screen.findByRole("list", { name: "Results" })).getAllByRole("button");
    expect(rows).toHaveLength(count);
    for (const row of rows) {
      const isMissing = row.hasAttribute("data-absent");
      const { similarity, price } = await readCopy(
        row.querySelector(".result-name")?.textContent,
        isMissing ? 1 : replica,
      );
      expect(row).toHaveTextContent(`similarity ${isMissing ? "would be " : ""}${similarity}`);
      if (!isMissing) expect(row).toHaveTextContent(price);
    }
  };
  return { page, readCopy, expectResultsOf };
}

it.each([
  { mode: "quorum", leader: "r1" },
  { mode: "leaderless", readQuorum: 1 },
])("shows each replica's own similarities in previews, ranks and sent searches: $mode", async (cluster) => {
  const { page, readCopy, expectResultsOf } = await openPanel(cluster);
  await expectResultsOf(3, 6);
  const [current, stale] = [await readCopy(REWRITTEN, 1), await readCopy(REWRITTEN, 3)];
  expect(stale.similarity).not.toBe(current.similarity);
  expect(screen.getByRole("button", { name: /^Cloudburst/ })).toHaveTextContent(`now ${current.similarity}`);
  await userEvent.click(screen.getByRole("tab", { name: /^r1/ }));
  await screen.findByText(/r1’s own data/);
  await expectResultsOf(1, 5);

  await userEvent.click(screen.getByRole("button", { name: "Ranks and options" }));
  const row = within(await screen.findByRole("row", { name: /Cloudburst/ }));
  expect(row.getByRole("rowheader")).toHaveTextContent(`similarity ${current.similarity}`);
  expect(row.getAllByRole("cell").at(-1)).toHaveTextContent(`similarity ${stale.similarity}`);

  await act(() => sendSearch(page));
  await act(() => page.session.seek(seconds(3)));
  await screen.findByText(/r3 answered with/);
  await expectResultsOf(3, 6);
});

it("shows an earlier search under its own query, even if another was sent at the same time", async () => {
  const { page, expectResultsOf } = await openPanel({ leader: "r1" });
  await act(() => sendSearch(page));
  await act(() => setTextQuery(page, "kettle"));
  await act(() => sendSearch(page));
  await act(() => page.session.seek(seconds(3)));
  await expectResultsOf(3, 5);
  await userEvent.click(screen.getByRole("button", { name: "Ranks and options" }));
  await userEvent.click(
    assertDefined((await screen.findAllByRole("button", { name: "c3 at 2.000 s" }))[1], "the older search"),
  );
  await waitFor(() => expect(screen.getByRole("textbox")).toHaveValue("warm jacket for rain"));
  await expectResultsOf(3, 6);
});

it.each([
  [0.812, "0.81"],
  [-0.001, "0.00"],
  [-0.3, "−0.30"],
  [0.99996, "0.999960"],
  [0.9999999, "1.00"],
  [1.0000001, "1.00"],
])("prints the similarity %d as %s", (score, text) => expect(formatSimilarity(score)).toBe(text));
