// Tests the Controller section of the Settings panel.
import { screen, waitFor } from "@testing-library/react";
import { expect, it } from "vitest";
import { seconds } from "../../../../../src/base/units.ts";
import { configOfSetup } from "../../../../../src/drill/clusterSetup.ts";
import type { ClusterSetup } from "../../../../../src/drill/drillTypes.ts";
import { buildSettingItems } from "../../../../../src/view/ui/shell/palette/settingItems.ts";
import { healthyTrio } from "../../../../support/frames.ts";
import { renderPanel } from "../../../../support/renderPanel.tsx";
import { openSettings } from "../../../../support/settings.ts";

async function renderSettings(setup: ClusterSetup) {
  const config = configOfSetup(setup);
  const app = await renderPanel({ frame: { ...healthyTrio, config } });
  await openSettings(app, "Controller");
  const location = await screen.findByRole("combobox", { name: "Location of controller" });
  const apply = async () => {
    await app.user.click(screen.getByRole("button", { name: "Apply and replay" }));
    await waitFor(() => expect(app.session.opened).toHaveLength(1));
    return app.session.opened[0]?.inputs.config.cluster.controller;
  };
  return { ...app, controller: config.cluster.controller, location, apply };
}

it("moves the controller onto the data machines, and keeps its other options", async () => {
  const { user, store, controller, location, apply } = await renderSettings({ cluster: { preset: "redis-sentinel" } });
  expect(buildSettingItems(store.getState()).map(({ title }) => title)).toContain("Location of controller");
  expect(location).toHaveDisplayValue("on separate machines");
  await user.selectOptions(location, "on the data machines");
  expect(await apply()).toEqual({ ...controller, members: "shared" });
});

it("keeps a list of members when another option changes", async () => {
  const { user, controller, location, apply } = await renderSettings({
    cluster: { preset: "patroni", replicas: 3, controller: { members: ["r1", "r3", "separate"], firstMember: "r3" } },
  });
  expect(location).toHaveDisplayValue("as the scenario lists");
  await user.clear(screen.getByRole("textbox", { name: "Lease" }));
  await user.type(screen.getByRole("textbox", { name: "Lease" }), "15");
  expect(await apply()).toEqual({ ...controller, lease: seconds(15) });
});
