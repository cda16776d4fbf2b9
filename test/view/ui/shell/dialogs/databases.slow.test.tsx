// Tests the dialog that maps the current settings to real databases.
import { screen, waitFor, within } from "@testing-library/react";
import axe from "axe-core";
import { describe, expect, it } from "vitest";
import { DATABASES } from "../../../../../src/data/databases/databases.ts";
import "../../../../../src/view/ui/shell/dialogs/DatabasesDialog.tsx";
import { SidePanel } from "../../../../../src/view/ui/shell/panels/SidePanel.tsx";
import { compileRun } from "../../../../support/compileInputs.ts";
import { aConfig } from "../../../../support/frames.ts";
import { chooseFromMainMenu } from "../../../../support/menus.ts";
import { renderDialogs } from "../../../../support/renderDialogs.tsx";
import type { RenderedPart } from "../../../../support/renderPart.tsx";
import { openSettings } from "../../../../support/settings.ts";

const theDialog = () => screen.findByRole("dialog", { name: "Equivalent database settings" });

async function openFromMenu(app: RenderedPart) {
  await chooseFromMainMenu(app.user, "Cluster", "Equivalent database settings");
  return theDialog();
}

describe("the database equivalents dialog", () => {
  it("updates with the settings, and says when there is no equivalent", async () => {
    const app = await renderDialogs({ beside: <SidePanel /> });
    await app.emit({ config: aConfig(5, { mode: "quorum", writeQuorum: 3 }) });
    const dialog = await openFromMenu(app);
    const weaviate = within(within(dialog).getByRole("region", { name: "Weaviate" }));
    expect(dialog).toHaveAccessibleDescription(/quorum mode, a write waits for 3 of 5 replicas/);
    expect(weaviate.getByText("consistency_level=QUORUM")).toBeVisible();
    await app.emit({ config: aConfig(5, { mode: "quorum", writeQuorum: 2 }) });
    await waitFor(() => expect(weaviate.getByText(/^No equivalent\. The levels are/)).toBeVisible());
    expect(dialog).toHaveAccessibleDescription(/a write waits for 2 of 5 replicas/);
  });

  it("starts with the running preset's database, source and differences", async () => {
    const app = await renderDialogs({ beside: <SidePanel /> });
    await app.emit({ config: compileRun({ cluster: { preset: "opensearch", replicas: 3 } }).config });
    const dialog = await openFromMenu(app);
    expect(dialog).toHaveAccessibleDescription(/the in-sync set: 3 of 3 replicas, or as few as 1 after failures/);
    const own = within(dialog).getByRole("region", { name: "This cluster" });
    expect(own).toHaveTextContent(
      /Writes matched real servers.* \d of 3 new ones.*Elasticsearch blocks.*wait_for_active_shards=1/,
    );
    expect(within(dialog).getAllByRole("region", { name: /OpenSearch/ })).toHaveLength(1);
    expect(within(dialog).getByRole("region", { name: "Milvus" })).toHaveTextContent("has no preset");
  });

  it("copies its content as text, including the pitfalls", async () => {
    const app = await renderDialogs({ beside: <SidePanel /> });
    await app.emit({ config: aConfig(3, { mode: "synchronous" }) });
    const dialog = within(await openFromMenu(app));
    await app.user.click(dialog.getByRole("button", { name: "Copy all as text" }));
    await waitFor(() => expect(dialog.getByRole("status")).toHaveTextContent("Copied"));
    const text = await navigator.clipboard.readText();
    expect(text).toContain("Write: consistency_level=ALL");
    const traps = DATABASES.flatMap((database) => database.traps);
    expect(text.match(/^Caution: .*/gm)).toEqual(traps.map((trap) => `Caution: ${trap}`));
    // Each setting has its own line, followed by its explanation.
    expect(text).toContain("On disk: commitlog_sync: batch\nIn cassandra.yaml. ");
  });

  it("opens from the leaderless settings, and uses R for reads", async () => {
    const app = await renderDialogs({ beside: <SidePanel /> });
    await app.emit({ config: aConfig(3, { mode: "leaderless", readPolicy: "any", readQuorum: 2 }) });
    await openSettings(app, "Leaderless replication");
    await app.user.click(await screen.findByRole("button", { name: /^Equivalent database settings/ }));
    const dialog = await theDialog();
    expect(dialog).toHaveAccessibleDescription(/Read policy: quorum, R = 2\./);
    expect(within(within(dialog).getByRole("region", { name: "Qdrant" })).getByText("consistency=2")).toBeVisible();
  });

  it("opens by keyboard and has no axe violations", async () => {
    const { user, store } = await renderDialogs({ beside: <SidePanel /> });
    await openSettings({ user, store }, "Reads and searches");
    const button = await screen.findByRole("button", { name: /^Equivalent database settings/ });
    button.focus();
    await user.keyboard("{Enter}");
    const dialog = await theDialog();
    const { violations } = await axe.run(dialog, { rules: { "color-contrast": { enabled: false } } });
    expect(violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join()}`)).toEqual([]);
    await user.keyboard("{Escape}");
    await waitFor(() => expect(button).toHaveFocus());
  });
});
