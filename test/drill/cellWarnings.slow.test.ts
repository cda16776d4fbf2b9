// Warnings about real servers appear in every output, and in the prices of suggestions.
import { expect, it } from "vitest";
import { formatDrillDetails } from "../../src/cli/drill/drillDetails.ts";
import { buildDrillReport } from "../../src/cli/drill/drillReport.ts";
import { formatDrillMarkdown } from "../../src/drill/drillMarkdown.ts";
import { findSuggestions } from "../../src/drill/suggestions/findSuggestions.ts";
import { describePrice } from "../../src/drill/suggestions/suggestionText.ts";
import { drillSetup, inlineRunner } from "../support/drills.ts";
import { plan, ZERO_LAG } from "./cellWarningsHelpers.ts";

it("shows a warning in the terminal, in Markdown and in JSON, and leaves the run finished", async () => {
  const table = await drillSetup({ cluster: ZERO_LAG });
  const outcome = { table, searches: [], suggestions: [] };
  for (const columns of [table.columns, [...table.columns, ...table.columns]])
    expect(formatDrillDetails({ ...outcome, table: { ...table, columns } })).toContain("Warning: A tiny");
  expect(formatDrillMarkdown(table)).toMatch(/\| The leader crashes \|.*Warning: A tiny/);
  expect(buildDrillReport(outcome).clusters[0]?.failures.find(({ id }) => id === "leader-crash")).toMatchObject({
    finished: true,
    databaseWarnings: [{ error: "recovery", text: expect.stringContaining("maximum_lag_on_failover") }],
  });
});

it("adds only the new warnings to a suggestion's price", async () => {
  const { suggestions } = await findSuggestions(plan({ preset: "patroni" }), "leader-isolated", 1, inlineRunner);
  const prices = suggestions.flatMap((one) => describePrice(one) ?? []);
  expect(prices.filter((price) => price.includes("use up max_connections"))).toHaveLength(1);
  expect(prices.join()).not.toContain("3.0.2");
});
