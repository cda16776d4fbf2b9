// Failed, late and recovered writes in the counters and the toolbar, and write outages for screen readers.
import { act, screen, within } from "@testing-library/react";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { seconds } from "../../../../../src/base/units.ts";
import { NO_FAILURES, type RequestStatus } from "../../../../../src/model/protocol/requests/requests.ts";
import { MAX_LISTED_WRITES } from "../../../../../src/model/protocol/writes/writeList.ts";
import { describeUnlisted } from "../../../../../src/view/ui/shell/writeList/writeListText.ts";
import { layoutOutageSegments } from "../../../../../src/view/ui/teaching/presenter/LeaderTimeline.tsx";
import { aRequestStatus, c1, calmCounters, calmRequests } from "../../../../support/frameBuilders.ts";
import { healthyTrio } from "../../../../support/frames.ts";
import { mockDesktopViewport } from "../../../../support/mockViewport.ts";
import { renderApp } from "../../../../support/renderApp.tsx";
import { createSandboxScenario } from "../../../../support/sandboxScenario.ts";
import { getVerdict, openCounts } from "../../../../support/toolbar.ts";

beforeEach(mockDesktopViewport);
afterEach(() => vi.restoreAllMocks());

const counter = (name: string | RegExp) =>
  within(screen.getByRole("region", { name: /^(Counts|Acknowledged and lost writes)$/ })).queryByRole("button", {
    name,
  });
const withWrites = (writes: Partial<RequestStatus>) => ({
  requests: { ...calmRequests, writes: aRequestStatus(writes) },
});

it("counts each write once, and keeps a presentation's counter of unsuccessful writes when rewinding", async () => {
  const { emit, store } = await renderApp({ frame: healthyTrio });
  act(() => store.patchState({ isPresenting: true, scenario: createSandboxScenario(), panelMode: "closed" }));
  await screen.findByRole("region", { name: "Acknowledged and lost writes" });
  expect(counter(/unsuccessful write/)).toBeNull();
  await emit(withWrites({ succeeded: 1, failed: 1 }));
  for (const name of ["1 write", "1 unsuccessful write. List the writes"]) expect(counter(name)).toBeVisible();
  expect(screen.getByText("nothing lost")).toBeVisible();
  await emit(withWrites({ succeeded: 9, failed: 4, succeededLate: 1, skipped: 2 }));
  expect(counter("9 writes")).toBeVisible();
  expect(counter(/^7 unsuccessful writes/)).toHaveAccessibleDescription(
    /4 writes refused \(certainly not applied\), 1 late \(acknowledged after the timeout\) and 2 not sent/,
  );
  expect(screen.getByRole("status", { name: "Guarantees: 7 writes unsuccessful, nothing lost" })).toBeVisible();
  await emit(withWrites({}));
  expect(counter(/^0 unsuccessful writes/)).toBeVisible();
});

it("counts failed searches and reads in the toolbar, even if no write has failed", async () => {
  const { emit, user } = await renderApp({ frame: healthyTrio });
  const requests = { ...calmRequests, searches: aRequestStatus({ skipped: 5 }) };
  await emit({ requests });
  expect(screen.getByRole("status", { name: "Guarantees: 5 searches failed, nothing lost" })).toBeVisible();
  await emit({ requests: { ...requests, reads: aRequestStatus({ failed: 1 }) } });
  await user.click(screen.getByRole("button", { name: /1 read failed, 5 searches failed, nothing lost/ }));
  expect(await screen.findByText("1 read and 5 searches failed.")).toBeVisible();
});

it("says how many lost writes were acknowledged only after their timeout", async () => {
  const frame = {
    ...healthyTrio,
    counters: { ...calmCounters, acknowledgedWritesLost: 5 },
    requests: { ...calmRequests, lostAfterTimeout: 2 },
  };
  const { user } = await renderApp({ frame });
  await openCounts(user);
  await user.click(screen.getByRole("button", { name: /^5 lost \(2 acknowledged late\)/ }));
  await user.click(await screen.findByRole("button", { name: "Show the guarantees" }));
  expect(await screen.findByText(/^2 lost writes were acknowledged only after the timeout/)).toBeVisible();
});

it("does not call recovered writes lost", async () => {
  const { emit, user } = await renderApp({ frame: healthyTrio });
  await openCounts(user);
  await emit({ counters: { ...calmCounters, acknowledgedWritesLost: 6, writesRecovered: 4 } });
  for (const name of ["4 recovered", /^2 lost/]) expect(counter(name)).toBeVisible();
  await emit({ counters: { ...calmCounters, acknowledgedWritesLost: 4, writesRecovered: 4 } });
  expect(counter(/lost/)).toBeNull();
  expect(screen.queryByText("nothing lost")).toBeNull();
});

it("describes write outages to screen readers", async () => {
  const writeOutages = [{ from: seconds(1), to: undefined, clients: [c1] }];
  await renderApp({ frame: { ...healthyTrio, requests: { ...calmRequests, writeOutages, omittedOutages: 1 } } });
  expect(screen.getByRole("table", { name: "Write outages (1 earlier outage not shown)" })).toHaveTextContent(
    /c1.*1\.000 s.*now/,
  );
  expect(screen.getByRole("slider", { name: "Playhead" }).getAttribute("aria-valuetext")).toMatch(
    /Write outage for c1 since 1\.000 s \([\d.]+ s\)$/,
  );
});

it("shows nothing beyond the playhead when presenting", () => {
  const bars = [
    { from: seconds(5), to: seconds(20), scope: "" },
    { from: seconds(25), to: undefined, scope: "" },
  ];
  expect(layoutOutageSegments(bars, seconds(10))).toMatchObject([
    { left: 50, width: 50, labels: expect.arrayContaining(["write outage, 5 s"]) },
  ]);
});

it("tells refused writes from unknown outcomes, and accounts for writes that the list lacks", async () => {
  const { emit, user } = await renderApp({ frame: healthyTrio });
  await openCounts(user);
  const failuresByClient = { c1: { ...NO_FAILURES, failed: 5 }, c2: { ...NO_FAILURES, unknown: 2 } };
  await emit(withWrites({ failed: 7, failuresByClient }));
  expect(screen.getByText("2 unknown, 5 refused")).toBeInTheDocument();
  await user.click(screen.getByRole("button", { name: "7 unsuccessful writes. List the writes" }));
  const dialog = await screen.findByRole("dialog", { name: "Unsuccessful writes" });
  expect(dialog).toHaveAccessibleDescription(/2 writes unknown .* and 5 refused/);
  expect(await within(dialog).findByText(/^7 more writes are counted but not listed/)).toBeVisible();
  expect(describeUnlisted(MAX_LISTED_WRITES + 1, MAX_LISTED_WRITES)).toMatch(/newest 200\. 1 more write is not shown/);
});

it("shows the same number of writes at risk in the toolbar as in the counts", async () => {
  const { user } = await renderApp({
    frame: { ...healthyTrio, doomedWrites: 3, pendingLosses: 3, stranded: { count: 2, holders: [] } },
  });
  expect(getVerdict()).toHaveTextContent("5 writes at risk");
  await openCounts(user);
  expect(counter(/^5 at risk/)).toBeVisible();
});

it("puts the most serious figures into the verdict", async () => {
  const { emit } = await renderApp({ frame: healthyTrio });
  await emit(withWrites({ succeeded: 25 }));
  expect(getVerdict()).toHaveTextContent("25 writes, nothing lost");
  const none = { right: 0, wrong: 0, outdated: 0, missing: 0, ghost: 0, skipped: 0, empty: 0 };
  await emit({ searchQuality: { ...none, lastCorrectAt: undefined, stale: 3 } });
  expect(getVerdict()).toHaveTextContent("3 stale results, nothing lost");
  await emit(withWrites({ failed: 2 }));
  expect(getVerdict()).toHaveTextContent("2 writes refused, 3 stale results");
  await emit({ stranded: { count: 6, holders: [] } });
  expect(getVerdict()).toHaveTextContent("6 writes at risk, 2 refused");
  await emit({ stranded: undefined, counters: { ...calmCounters, acknowledgedWritesLost: 6 } });
  expect(getVerdict()).toHaveTextContent("6 writes lost, 2 refused");
});
