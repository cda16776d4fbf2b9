// Tests the cluster form on the page.
import { act, waitFor, within } from "@testing-library/react";
import { expect, it } from "vitest";
import { buildPaletteGroups, searchPalette } from "../../../../../src/view/ui/shell/palette/paletteGroups.ts";
import { fillClusterForm } from "../../../../support/clusterForm.ts";
import { renderDialogs } from "../../../../support/renderDialogs.tsx";
import { openClusterMenu } from "../../../../support/toolbar.ts";

async function openForm() {
  const app = await renderDialogs();
  await app.user.click((await openClusterMenu(app.user)).getByRole("button", { name: "Describe your cluster…" }));
  return { ...app, form: within(await fillClusterForm(app.user, {})) };
}

it("refuses an impossible cluster, focuses the field and keeps what was typed", async () => {
  const { user, session, form } = await openForm();
  await fillClusterForm(user, { Shards: "3", Machines: "2" });
  await user.click(form.getByRole("button", { name: "Start" }));
  const machines = form.getByRole("textbox", { name: "Machines" });
  expect(machines).toHaveFocus();
  expect(machines).toHaveValue("2");
  expect(machines).toHaveAccessibleDescription(/Enter at least 3 machines, or fewer replicas/);
  expect(session.opened).toEqual([]);
  await fillClusterForm(user, { Replicas: "2{Enter}" });
  await waitFor(() => expect(session.opened).toHaveLength(1));
  expect(session.opened[0]?.inputs.config).toMatchObject({
    cluster: { replicaCount: 2 },
    shards: { count: 3, machines: 2 },
  });
});

it("reveals a wrong timeout that is hidden behind More", async () => {
  const { user, form } = await openForm();
  await user.click(form.getByText("More"));
  await fillClusterForm(user, { "Client timeout": "soon" });
  await user.click(form.getByText("More"));
  await user.click(form.getByRole("button", { name: "Start" }));
  expect(form.getByRole("textbox", { name: "Client timeout" })).toBeVisible();
  expect(form.getByRole("textbox", { name: "Client timeout" })).toHaveFocus();
});

it("says how far a preset can be trusted, and shows only the fields that apply", async () => {
  const { user, form } = await openForm();
  await user.selectOptions(form.getByRole("combobox", { name: "Database or mode" }), "OpenSearch (Elasticsearch)");
  expect(form.getByText(/^Writes matched real servers.* \d of 3 new ones/)).toBeVisible();
  expect(form.getByRole("textbox", { name: "Replicas" })).toHaveAccessibleDescription(/number_of_replicas \+ 1/);
  expect(form.getByRole("textbox", { name: "Nodes" })).toHaveValue("2");
  for (const name of ["Machines", "Write quorum W"]) expect(form.queryByRole("textbox", { name })).toBeNull();
  expect(form.queryByRole("combobox", { name: "Failover" })).toBeNull();
});

it("takes a database's own settings, and keeps them when synchronous_mode selects the other preset", async () => {
  const { user, session, form } = await openForm();
  const system = form.getByRole("combobox", { name: "Database or mode" });
  await user.selectOptions(system, "PostgreSQL with Patroni (pgvector)");
  await fillClusterForm(user, { Replicas: "3", ttl: "25" });
  expect(form.getByText(/the simulation uses loop_wait=5/)).toBeVisible();
  await user.selectOptions(form.getByRole("combobox", { name: "synchronous_mode" }), "true");
  expect(system).toHaveValue("patroni-sync");
  await user.click(form.getByRole("button", { name: "Start" }));
  await waitFor(() => expect(session.opened).toHaveLength(1));
  expect(session.opened[0]?.inputs.config.cluster).toMatchObject({
    replicaCount: 3,
    mode: "quorum",
    controller: { failoverAfter: 25_000_000, lease: 15_000_000 },
  });
});

it("asks where the controller runs in the database's own word, and warns if one machine takes its majority", async () => {
  const { user, session, form } = await openForm();
  expect(form.queryByRole("combobox", { name: /^Location of/ })).toBeNull();
  await user.selectOptions(form.getByRole("combobox", { name: "Database or mode" }), "patroni");
  const location = form.getByRole("combobox", { name: "Location of etcd" });
  expect(location).toBeVisible();
  expect(location).toHaveDisplayValue("on separate machines");
  await user.selectOptions(location, "on the data machines");
  expect(location).toHaveAccessibleDescription(/with 2 members/);
  expect(form.getByRole("status")).toHaveTextContent("Losing r1 or r2 leaves the controller without a majority");
  await user.click(form.getByRole("button", { name: "Start" }));
  await waitFor(() => expect(session.opened).toHaveLength(1));
  expect(session.opened[0]?.inputs.config.cluster.controller?.members).toBe("shared");
});

it("opens with the size that the sharding benchmark shows", async () => {
  const { user, store } = await renderDialogs();
  act(() => store.getState().openDialog({ kind: "cluster", size: { shards: 12, machines: 7 } }));
  const form = within(await fillClusterForm(user, {}));
  expect(form.getByRole("textbox", { name: "Shards" })).toHaveValue("12");
  expect(form.getByRole("textbox", { name: "Machines" })).toHaveValue("7");
});

it("is found in the command palette by what it sets", async () => {
  const { store } = await renderDialogs();
  const groups = buildPaletteGroups(store.getState(), undefined);
  const findTitles = (query: string) =>
    searchPalette(groups, query).flatMap(({ items }) => items.map(({ item }) => item.title));
  for (const query of ["3 shards", "shards", "zones", "machines", "replicas", "3 shards 2 replicas"])
    expect(findTitles(query), query).toContain("Describe your cluster…");
  expect(findTitles("3 shards")[0]).toBe("Describe your cluster…");
  expect(findTitles("7")).not.toContain("Describe your cluster…");
});
