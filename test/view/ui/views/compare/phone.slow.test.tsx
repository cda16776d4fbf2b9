// Tests the Compare dialog's phone layout.
import { screen, within } from "@testing-library/react";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { replicaId } from "../../../../../src/base/ids.ts";
import { seconds } from "../../../../../src/base/units.ts";
import { healthyTrio } from "../../../../support/frames.ts";
import { mockPhoneViewport } from "../../../../support/mockViewport.ts";
import { renderApp } from "../../../../support/renderApp.tsx";

beforeEach(mockPhoneViewport);
afterEach(() => vi.restoreAllMocks());

it("keeps the sticky play bar away from the table, and collapses the options", async () => {
  const cluster = { ...healthyTrio.config.cluster, initialLeader: replicaId(1) };
  const frame = { ...healthyTrio, virtualNow: seconds(3), config: { ...healthyTrio.config, cluster } };
  const { user } = await renderApp({ frame });
  await user.keyboard("m");
  const dialog = await screen.findByRole("region", { name: "Compare" });
  const table = await within(dialog).findByRole("table");
  const play = within(dialog).getByRole("button", { name: "Play" });
  const moving = play.closest(".one-column");
  expect(moving).toContainElement(play);
  expect(moving).not.toContainElement(table);
  expect(within(dialog).getByRole("button", { name: "Add a column" })).not.toBeVisible();
  await user.click(within(dialog).getByText("Comparison type"));
  expect(within(dialog).getByRole("button", { name: "Add a column" })).toBeVisible();
});
