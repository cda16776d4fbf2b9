// Tests starting a new run from the settings, and restoring runs with undo and redo.
import { screen, waitFor, within } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import { seconds } from "../../../../src/base/units.ts";
import { redoRun, startRun, undoRun } from "../../../../src/view/controllers/runLifecycle.ts";
import { createRunInputs } from "../../../../src/view/store/runInputs.ts";
import { submitReplicaCount } from "../../../support/clusterForm.ts";
import { aConfig, aFrame } from "../../../support/frames.ts";
import { renderApp } from "../../../support/renderApp.tsx";
import { openSettings } from "../../../support/settings.ts";

async function withSettings() {
  const app = await renderApp({ frame: aFrame({ isPlaying: true, playbackRate: 0.05, virtualNow: seconds(7) }) });
  await openSettings(app, "Run");
  await screen.findByRole("heading", { name: "Run" });
  return app;
}

describe("changing a run's basic settings", () => {
  it("starts a run with a new replica count after confirmation, at 5 s and the same speed", async () => {
    const { user, session, services } = await withSettings();
    await submitReplicaCount(user, 5);
    const dialog = within(await screen.findByRole("dialog", { name: "Change to five replicas" }));
    expect(dialog.getByText(/with 5 replicas\. Undo brings this run back/)).toBeVisible();
    expect(session.opened).toEqual([]);
    await user.click(dialog.getByRole("button", { name: "From the beginning" }));
    await waitFor(() => expect(session.opened).toHaveLength(1));
    expect(session.opened[0]).toMatchObject({
      at: seconds(5),
      inputs: { config: { cluster: { replicaCount: 5, writeQuorum: 3 } } },
    });
    await waitFor(() => expect(services.intentions.isBusy).toBe(false));
    expect(session.frame).toMatchObject({ playbackRate: 0.05, isPlaying: true });
  });

  it("offers a live membership change, and explains its effect", async () => {
    const { user, session } = await withSettings();
    await submitReplicaCount(user, 4);
    const now = await screen.findByRole("button", { name: "From now on" });
    expect(now).toHaveAccessibleDescription(
      "r4 joins while this run continues. Quorum: 3 of 4. Tolerates one failure, the same as now.",
    );
    await user.click(now);
    await waitFor(() => expect(session.commands).toEqual([{ kind: "changeMembers", voters: [1, 2, 3, 4] }]));
    expect(session.opened).toEqual([]);
  });

  it("keeps the run if the user declines", async () => {
    const { user, session } = await withSettings();
    await user.selectOptions(screen.getByRole("combobox", { name: "Dataset" }), "colours");
    const dialog = within(await screen.findByRole("dialog", { name: "Start a new run?" }));
    await user.click(dialog.getByRole("button", { name: "Keep this run" }));
    await waitFor(() => expect(screen.queryByRole("dialog")).toBeNull());
    expect(session.opened).toEqual([]);
    expect(screen.getByRole("combobox", { name: "Dataset" })).toHaveValue("products");
  });

  it("rejects a non-numeric seed", async () => {
    const { user } = await withSettings();
    const seed = screen.getByRole("textbox", { name: "Seed" });
    await user.clear(seed);
    await user.type(seed, "seven{Enter}");
    expect(seed).toHaveAccessibleDescription(/A seed must be a number from 0 to 999,999,999/);
    expect(screen.queryByRole("dialog")).toBeNull();
  });

  it("restores each run at its last position on undo and redo", async () => {
    const { user, session, emit } = await withSettings();
    const seed = screen.getByRole("textbox", { name: "Seed" });
    await user.clear(seed);
    await user.type(seed, "12{Enter}");
    await user.click(await screen.findByRole("button", { name: "Start new run" }));
    expect(await screen.findByText("Started a new run.")).toBeVisible();
    await emit({ virtualNow: seconds(9) });
    seed.blur();
    await user.keyboard("{Control>}z{/Control}");
    await waitFor(() => expect(session.opened).toHaveLength(2));
    expect(session.opened[1]).toMatchObject({ at: seconds(7), inputs: { config: { seed: 7 } } });
    await emit();
    await user.keyboard("{Control>}{Shift>}z{/Shift}{/Control}");
    await waitFor(() => expect(session.opened).toHaveLength(3));
    expect(session.opened[2]).toMatchObject({ at: seconds(9), inputs: { config: { seed: 12 } } });
  });

  it("applies two concurrent undos in order", async () => {
    const { session, services, emit } = await withSettings();
    for (const seed of [12, 13]) {
      await startRun(services, createRunInputs({ ...aConfig(3), seed }), seconds(5), "Another run.");
      await emit();
    }
    await Promise.all([undoRun(services), undoRun(services)]);
    expect(session.opened.map(({ inputs }) => inputs.config.seed)).toEqual([12, 13, 12, 7]);
    expect(services.store.getState().undoRuns).toHaveLength(0);
    await Promise.all([redoRun(services), redoRun(services)]);
    expect(session.opened.slice(4).map(({ inputs }) => inputs.config.seed)).toEqual([12, 13]);
  });

  it("restarts on R, and offers undo in the notice", async () => {
    const { user, session } = await renderApp({ frame: aFrame({ config: aConfig(5) }) });
    await user.keyboard("r");
    await waitFor(() => expect(session.opened).toHaveLength(1));
    expect(session.opened[0]).toMatchObject({ at: seconds(5), inputs: { config: { seed: 7 } } });
    await user.click(await screen.findByRole("button", { name: "Undo" }));
    await waitFor(() => expect(session.opened).toHaveLength(2));
  });
});
