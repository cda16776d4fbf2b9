// While a request is pending, no view presents the previous answer as the answer to it.

import { act, render, renderHook, screen, waitFor } from "@testing-library/react";
import type { ReactNode } from "react";
import { expect, it, vi } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { setTextQuery } from "../../../../src/view/controllers/search/search.ts";
import { AppContext } from "../../../../src/view/ui/shared/hooks/appContext.ts";
import { useRunQuery } from "../../../../src/view/ui/shared/hooks/useRunQuery.ts";
import ResultPage from "../../../../src/view/ui/shell/panels/search/ResultPage.tsx";
import { useSearchPolling } from "../../../../src/view/ui/shell/panels/search/useSearchPolling.ts";
import { useIndexReport } from "../../../../src/view/ui/shell/panels/settings/useIndexReport.ts";
import { useConflicts } from "../../../../src/view/ui/views/conflicts/useConflicts.ts";
import { createHeadlessPage } from "../../../support/headlessPage.ts";

async function renderInPage<Result>(useResult: () => Result) {
  const page = await createHeadlessPage();
  await vi.waitFor(() => expect(page.store.getState().config).toBeDefined());
  await setTextQuery(page, "tent");
  page.store.patchState({ panel: "search", panelMode: "open" });
  const { query } = page.store.getState();
  const askOther = () =>
    act(() =>
      page.store
        .getState()
        .chooseQuery({ ...query, label: "other", vector: assertDefined(query.vector, "a vector").toReversed() }),
    );
  const wrapper = ({ children }: { children: ReactNode }) => <AppContext value={page}>{children}</AppContext>;
  return { ...page, askOther, wrapper, ...renderHook(useResult, { wrapper }) };
}

it("withholds the answer and the error of a previous run query", async () => {
  let query = (): Promise<string> => Promise.resolve("first");
  const { result, rerender } = await renderInPage(() => useRunQuery(query));
  for (const previous of [{ answer: "first" }, { problem: "failed" }]) {
    await waitFor(() => expect(result.current).toEqual(previous));
    query = () => Promise.reject(new Error("failed"));
    rerender();
    expect(result.current).toEqual({});
  }
});

it("keeps search results and conflicts with the query that they answer", async () => {
  const { store, result, askOther } = await renderInPage(() => {
    useSearchPolling();
    return useConflicts(undefined);
  });
  const readLabels = () => [store.getState().answeredQuery.label, result.current?.queryLabel];
  await waitFor(() => expect(readLabels()).toEqual(["tent", "tent"]));
  askOther();
  expect(readLabels()).toEqual(["tent", "tent"]);
  await waitFor(() => expect(readLabels()).toEqual(["other", "other"]));
});

it("withholds the index report and the recommendations of a previous run", async () => {
  const { store, result, wrapper } = await renderInPage(useIndexReport);
  render(<ResultPage />, { wrapper });
  const recommendations = await screen.findByRole("list", { name: "You might also like" });
  await waitFor(() => expect(result.current).toBeDefined());
  act(() => store.patchState(({ runId }) => ({ runId: runId + 1 })));
  expect(result.current).toBeUndefined();
  expect(recommendations).not.toBeInTheDocument();
});
