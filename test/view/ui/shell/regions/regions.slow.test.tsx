// Tests the Regions dialog, and that the run it starts matches its preview.
import { screen, waitFor, within } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import axe from "axe-core";
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { replicaId } from "../../../../../src/base/ids.ts";
import { millis, toMillis } from "../../../../../src/base/units.ts";
import { regionRoundTrips, roundTrip } from "../../../../../src/model/protocol/network/roundTrips.ts";
import "../../../../../src/view/ui/shell/regions/RegionsDialog.tsx";
import { SidePanel } from "../../../../../src/view/ui/shell/panels/SidePanel.tsx";
import { renderDialogs } from "../../../../support/renderDialogs.tsx";
import type { RenderedPart } from "../../../../support/renderPart.tsx";
import { openSettings } from "../../../../support/settings.ts";

async function openDialog(app: RenderedPart) {
  await openSettings(app, "Regions");
  await app.user.click(await screen.findByRole("button", { name: /^Set up regions/ }));
  return within(await screen.findByRole("dialog", { name: "Regions" }));
}

describe("the dialog for regions", () => {
  it("previews write latency and fault tolerance, then starts the run", async () => {
    const app = await renderDialogs({ beside: <SidePanel /> });
    const dialog = await openDialog(app);
    await app.user.click(dialog.getByRole("button", { name: /^Three regions Virginia 1/ }));
    const costs = within(dialog.getByRole("region", { name: "Latency by write quorum" }));
    expect(costs.getAllByRole("listitem").map(({ textContent }) => textContent)).toEqual([
      "W 10 ms",
      "W 270.5 ms",
      "W 3236 ms",
    ]);
    expect(dialog.getByRole("status")).toHaveTextContent(
      "Any one of Virginia, Ireland and Singapore can fail without stopping writes.",
    );
    await app.user.click(dialog.getByRole("button", { name: "Start" }));
    await waitFor(() => expect(app.session.opened).toHaveLength(1));
    const { config } = assertDefined(app.session.opened[0], "the run that was opened").inputs;
    expect(config.cluster.regions.map(({ name }) => name)).toEqual(["Virginia", "Ireland", "Singapore"]);
    expect(config.cluster.initialLeader).toBe(1);
    expect(config.cluster.electionTimeout).toEqual({ min: millis(1_200), max: millis(2_400) });
    expect(toMillis(roundTrip(config.network, replicaId(1), replicaId(3)))).toBe(236);
  });

  it("selects a preset on a click anywhere in its row", async () => {
    const dialog = await openDialog(await renderDialogs({ beside: <SidePanel /> }));
    const two = dialog.getByRole("button", { name: /^Two regions ?Virginia/ });
    await userEvent.click(
      assertDefined(within(assertDefined(two.closest("tr"), "its row")).getAllByRole("cell")[0], "a cell"),
    );
    expect(two).toHaveAttribute("aria-pressed", "true");
    expect(dialog.getByRole("button", { name: /^No regions/ })).toHaveAttribute("aria-pressed", "false");
  });

  it("focuses an invalid round-trip field instead of starting", async () => {
    const app = await renderDialogs({ beside: <SidePanel /> });
    const dialog = await openDialog(app);
    await app.user.click(dialog.getByRole("button", { name: /^Two regions ?Virginia/ }));
    await app.user.click(dialog.getByText("Custom regions and latencies"));
    const apart = dialog.getByRole("textbox", { name: "Virginia – Ireland" });
    await app.user.clear(apart);
    await app.user.type(apart, "-5");
    await app.user.click(dialog.getByRole("button", { name: "Start" }));
    expect(apart).toHaveFocus();
    expect(apart).toBeInvalid();
    expect(app.session.opened).toEqual([]);
  });

  it("accepts custom regions, replica counts, round trips and leader", async () => {
    const app = await renderDialogs({ beside: <SidePanel /> });
    const dialog = await openDialog(app);
    await app.user.click(dialog.getByRole("button", { name: /^Two regions ?Virginia/ }));
    await app.user.click(dialog.getByText("Custom regions and latencies"));
    await app.user.selectOptions(dialog.getByRole("combobox", { name: "Region 2" }), "Tokyo");
    await app.user.selectOptions(dialog.getByRole("combobox", { name: "Replicas in Tokyo" }), "3");
    await app.user.selectOptions(dialog.getByRole("combobox", { name: "Initial leader’s region" }), "Tokyo");
    const apart = dialog.getByRole("textbox", { name: "Virginia – Tokyo" });
    expect(apart).toHaveValue("152");
    await app.user.clear(apart);
    await app.user.type(apart, "160");
    expect(dialog.getByRole("status")).toHaveTextContent("Without Tokyo, no write can be acknowledged.");
    await app.user.click(dialog.getByRole("button", { name: "Start" }));
    await waitFor(() => expect(app.session.opened).toHaveLength(1));
    const { cluster, network } = assertDefined(app.session.opened[0], "the run that was opened").inputs.config;
    expect(cluster.regions.map(({ replicas }) => replicas)).toEqual([
      [1, 2],
      [3, 4, 5],
    ]);
    expect(cluster.initialLeader).toBe(3);
    expect(regionRoundTrips(network, cluster.regions)).toEqual([{ between: [0, 1], roundTrip: millis(160) }]);
  });

  it("rejects more replicas than the page can show", async () => {
    const app = await renderDialogs({ beside: <SidePanel /> });
    const dialog = await openDialog(app);
    await app.user.click(dialog.getByRole("button", { name: /^Two regions ?Virginia/ }));
    await app.user.click(dialog.getByText("Custom regions and latencies"));
    await app.user.selectOptions(dialog.getByRole("combobox", { name: "Replicas in Ireland" }), "8");
    expect(dialog.getByRole("status")).toHaveTextContent(
      "That makes 10 replicas, but the browser version supports at most 9.",
    );
    const start = dialog.getByRole("button", { name: "Start" });
    expect(start).toHaveAttribute("aria-disabled", "true");
    await app.user.click(start);
    expect(app.session.opened).toEqual([]);
  });

  it("has no axe violations", async () => {
    const app = await renderDialogs({ beside: <SidePanel /> });
    const dialog = await openDialog(app);
    await app.user.click(dialog.getByText("Custom regions and latencies"));
    const rules = { "color-contrast": { enabled: false } };
    const { violations } = await axe.run(screen.getByRole("dialog"), { rules });
    expect(violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join()}`)).toEqual([]);
  });
});
