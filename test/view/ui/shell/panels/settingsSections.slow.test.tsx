// The folding sections of the Settings panel, and their summaries.
import { act, screen } from "@testing-library/react";
import { expect, it } from "vitest";
import { millis } from "../../../../../src/base/units.ts";
import type { LinkQuality } from "../../../../../src/model/protocol/config/config.ts";
import { DEFAULT_RULES } from "../../../../../src/model/protocol/config/defaults.ts";
import {
  summarizeLinks,
  summarizeNetwork,
  summarizeWorkload,
} from "../../../../../src/view/ui/shell/panels/settings/sectionSummaries.ts";
import { aConfig, r1, r3 } from "../../../../support/frameBuilders.ts";
import { renderPanel } from "../../../../support/renderPanel.tsx";
import { openSettings } from "../../../../support/settings.ts";

it("starts folded, with summaries that follow the run", async () => {
  const app = await renderPanel();
  await openSettings(app);
  for (const name of ["Regions none", "Network latency mean 13 ms", "Elections 150–300 ms", "Safety rules standard"])
    expect(await screen.findByRole("button", { name, expanded: false })).toBeVisible();
  expect(screen.queryByRole("textbox")).toBeNull();
  const rules = { ...DEFAULT_RULES, checksum: false, persistLog: false, preVote: true, learnersFirst: false };
  await app.emit({ config: aConfig(3, { readPolicy: "session", diskSync: millis(2), rules }) });
  for (const name of [
    "Reads and searches session",
    "Safety rules 2 rules off",
    "Membership 1 rule off",
    "Processing and disks disk 2 ms",
  ])
    expect(screen.getByRole("button", { name })).toBeVisible();
});

it("shows that a folded section has a warning", async () => {
  const app = await renderPanel();
  await openSettings(app);
  await app.emit({ config: aConfig(3, { heartbeatInterval: millis(200) }) });
  expect(await screen.findByRole("button", { name: "Elections 1 warning", expanded: false })).toBeVisible();
});

it("remembers the open sections while another panel is shown", async () => {
  const app = await renderPanel();
  await openSettings(app, "Elections");
  act(() => app.store.getState().openPanel("events"));
  await openSettings(app);
  expect(await screen.findByRole("textbox", { name: "Heartbeat" })).toBeVisible();
  expect(screen.queryByRole("textbox", { name: "Seed" })).toBeNull();
});

it("folds by keyboard, and keeps a value that has not been applied yet", async () => {
  const app = await renderPanel();
  await openSettings(app, "Run");
  const seed = screen.getByRole("textbox", { name: "Seed" });
  await app.user.clear(seed);
  await app.user.type(seed, "42");
  screen.getByRole("button", { name: "Run" }).focus();
  await app.user.keyboard("{Enter}");
  expect(seed).not.toBeVisible();
  await app.user.keyboard(" ");
  expect(screen.getByRole("textbox", { name: "Seed" })).toHaveValue("42");
});

it.each([
  [{ settingToFocus: "Disk sync" }, "textbox", "Disk sync"],
  [{ settingToFocus: "Workload" }, "button", "Workload"],
  [{ shouldFocusLink: true }, "combobox", "From"],
])("unfolds and focuses the target of %j", async (request, role, name) => {
  const app = await renderPanel();
  await openSettings(app, "Run");
  act(() => app.store.patchState(request));
  expect(await screen.findByRole(role, { name })).toHaveFocus();
});

const { network, workload } = aConfig(3);

it.each<[Partial<LinkQuality>, string]>([
  [{ loss: 0.05 }, "13 ms, 5% loss"],
  [{ latencyByClass: { reply: { kind: "constant", value: millis(40) } } }, "mean 13 ms / 40 ms"],
  [{ latency: { kind: "pareto", scale: millis(5), shape: 1 } }, "mean ∞"],
])("summarises a network with %j", (change, summary) => {
  expect(summarizeNetwork({ ...network, quality: { ...network.quality, ...change } })).toBe(summary);
});

it("says that all links are the same only without overrides and distant replicas", () => {
  const overrides = [{ from: r1, to: r3, quality: network.quality }];
  expect(summarizeLinks(network, 0)).toBe("all the same");
  expect(summarizeLinks(network, 1)).toBe("1 distant replica");
  expect(summarizeLinks({ ...network, overrides }, 0)).toBe("1 direction differs");
});

it("summarises a workload without writes by its searches", () => {
  expect(summarizeWorkload({ ...workload, writesPerSecond: 0, searchesPerSecond: 24 })).toBe("24 searches/s");
});
