import { screen, waitFor } from "@testing-library/react";
import { expect, it } from "vitest";
import { seconds } from "../../../../../src/base/units.ts";
import { configOfSetup } from "../../../../../src/drill/clusterSetup.ts";
import { DEFAULT_METADATA } from "../../../../../src/model/protocol/leaderless/metadata.ts";
import { healthyTrio } from "../../../../support/frames.ts";
import { renderPanel } from "../../../../support/renderPanel.tsx";
import { openSettings } from "../../../../support/settings.ts";

it("replays a leaderless run with metadata, but not while a field is invalid", async () => {
  const app = await renderPanel({
    frame: { ...healthyTrio, config: configOfSetup({ cluster: { mode: "leaderless" } }) },
  });
  const { user, session } = app;
  await openSettings(app, "Metadata");
  await user.click(await screen.findByRole("switch", { name: "Writes need metadata" }));
  const field = screen.getByRole("textbox", { name: "Shrink quorums after" });
  await user.clear(field);
  await user.click(screen.getByRole("button", { name: "Apply and replay" }));
  expect(field).toHaveFocus();
  await user.type(field, "4{Enter}");
  await waitFor(() => expect(session.opened).toHaveLength(1));
  expect(session.opened[0]?.inputs.config.cluster.metadata).toEqual({ ...DEFAULT_METADATA, excludeAfter: seconds(4) });
});
