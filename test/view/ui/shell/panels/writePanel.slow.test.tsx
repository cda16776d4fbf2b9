// The Write panel's requests, validation and switches, and when the page follows its item.
import { act, screen, waitFor } from "@testing-library/react";
import { expect, it } from "vitest";
import { logIndex, term } from "../../../../../src/base/ids.ts";
import { millis, seconds } from "../../../../../src/base/units.ts";
import type { Receipt } from "../../../../../src/model/protocol/requests/receipt.ts";
import { aConfig, c1, c2, healthyTrio, r1, r2, r3 } from "../../../../support/frames.ts";
import { leaderlessTrouble } from "../../../../support/leaderlessFrames.ts";
import { renderPanel } from "../../../../support/renderPanel.tsx";
import type { RenderedPart, RenderOptions } from "../../../../support/renderPart.tsx";
import { anItemWrite, anUnwrittenItem, LARCH } from "../../../../support/writePanel.ts";

const colourConfig = { ...aConfig(3), workload: { ...aConfig(3).workload, dataset: "colours" as const } };
const followedItem = anUnwrittenItem();
const button = (name: string): HTMLElement => screen.getByRole("button", { name });
const field = (name: string): HTMLElement => screen.getByRole("textbox", { name });

async function opened(options: RenderOptions = {}): Promise<RenderedPart> {
  const app = await renderPanel({ shows: "plain", ...options });
  act(() => {
    app.store.patchState({ chosenItem: followedItem.id });
    app.store.getState().openWritePanel();
  });
  await app.emit({ followedItem });
  await screen.findByRole("button", { name: "Read" });
  return app;
}

it("writes a new price from the selected client each time, and keeps the vector", async () => {
  const { user, session, store } = await opened();
  act(() => store.getState().select({ kind: "client", clientId: c2 }));
  await user.click(button("Write price"));
  await user.click(button("c1"));
  await user.click(button("Write price"));
  const values = followedItem.latest?.embedding.values;
  expect(session.commands).toMatchObject([
    { client: c2, draft: { id: "p-001", values, payload: { ...LARCH, priceCents: 14_900 } } },
    { client: c1, draft: { payload: { priceCents: 9_900 } } },
  ]);
  expect(store.getState().selection).toBeUndefined();
});

it("reads by the policy or from a chosen replica, and deletes", async () => {
  const { user, session } = await opened();
  await user.click(button("Read"));
  await user.selectOptions(screen.getByRole("combobox", { name: "Ask" }), "r3");
  await user.click(button("Read"));
  await user.click(button("Delete"));
  expect(session.commands).toStrictEqual([
    { kind: "read", client: c1, id: "p-001" },
    { kind: "read", client: c1, id: "p-001", to: r3 },
    { kind: "write", client: c1, draft: { kind: "delete", id: "p-001" } },
  ]);
});

it("offers the read policy beside Read", async () => {
  const { user, session } = await opened();
  await user.selectOptions(screen.getByRole("combobox", { name: "Policy" }), "session");
  await waitFor(() => expect(session.commands).toMatchObject([{ kind: "setPolicy", readPolicy: "session" }]));
});

it("makes Write price the prominent button until there is a write to step through", async () => {
  const { emit } = await opened();
  const listKinds = () => ["Write price", "Next step"].map((name) => button(name).dataset.kind);
  expect(listKinds()).toEqual(["main", undefined]);
  await emit({ followedItem: { ...followedItem, operations: [anItemWrite()] } });
  await waitFor(() => expect(listKinds()).toEqual([undefined, "main"]));
});

it("keeps an invalid price beside its message, and accepts a decimal comma", async () => {
  const { user, session } = await opened();
  await user.type(field("Price (€)"), "x{Enter}");
  expect(field("Price (€)")).toHaveAccessibleDescription(/Enter a price/);
  expect(field("Price (€)")).toHaveValue("149x");
  await user.keyboard("{Backspace},90{Enter}");
  expect(session.commands).toMatchObject([{ draft: { payload: { priceCents: 14_990 } } }]);
});

it("names every wrong field of a new product, which needs only a name and is then followed", async () => {
  const { user, session, store } = await opened();
  await user.click(button("New product"));
  await user.type(field("Price (€)"), "x{Enter}");
  expect(field("Name")).toHaveAccessibleDescription(/Enter a name/);
  expect(field("Name")).toHaveFocus();
  expect(field("Price (€)")).toHaveAccessibleDescription(/Enter a price/);
  await user.clear(field("Price (€)"));
  await user.type(field("Name"), "Fern rain hat{Enter}");
  expect(session.commands).toMatchObject([{ draft: { id: "my-1", payload: { name: "Fern rain hat" } } }]);
  expect(store.getState().chosenItem).toBe("my-1");
  await waitFor(() => expect(button("New product")).toHaveFocus());
});

it("shows the cluster's rejection beside the field", async () => {
  const problem = { field: "vector", message: "The vector has length zero." };
  const { user } = await opened({ answer: () => ({ isAccepted: false, problem }) });
  await user.click(button("Rewrite text"));
  await user.click(button("Send write"));
  await waitFor(() => expect(field("Name")).toHaveAccessibleDescription(problem.message));
});

it("resumes the traffic at the last rates before the playhead", async () => {
  const { user, session, emit } = await opened();
  const { inputs, at } = await session.inputs();
  const off = { writesPerSecond: 0, readsPerSecond: 0, searchesPerSecond: 0 };
  const setWrites = (writesPerSecond: number) => ({ kind: "setRates", rates: { ...off, writesPerSecond } }) as const;
  const commands = [
    { at, command: setWrites(7) },
    { at, command: setWrites(0) },
    { at: seconds(999), command: setWrites(9) },
  ];
  session.inputs = async () => ({ inputs: { ...inputs, commands }, at });
  await emit({ config: { ...inputs.config, workload: { ...inputs.config.workload, ...off } } });
  await user.click(screen.getByRole("switch", { name: "Other traffic", checked: false }));
  await waitFor(() => expect(session.commands).toEqual([setWrites(7)]));
});

it.each([
  ["Read repair", { readRepair: "off" }],
  ["Hinted handoff", { hintedHandoff: false }],
  ["Anti-entropy", { antiEntropy: false }],
])("has a switch for %s only without a leader", async (name, settings) => {
  const { user, session, emit } = await opened();
  expect(screen.queryByRole("switch", { name })).toBeNull();
  await emit({
    ...leaderlessTrouble,
    clients: healthyTrio.clients,
    config: aConfig(3, { mode: "leaderless" }),
    followedItem,
  });
  await user.click(screen.getByRole("switch", { name }));
  expect(session.commands).toMatchObject([{ kind: "setLeaderless", settings }]);
});

it("follows through other panels and a new run, until the side panel closes", async () => {
  const { user, store, emit } = await opened();
  act(() => store.getState().openPartitionForm());
  act(() => store.getState().uncoverPanel());
  act(() => store.getState().openPanel("events"));
  await emit({ runId: healthyTrio.runId + 1 });
  expect(store.getState()).toMatchObject({ layout: { isFollowing: true }, chosenItem: "p-001" });
  await user.click(button("Close the panel"));
  expect(store.getState().layout.isFollowing).toBe(false);
});

it("writes a colour from the picker's value", async () => {
  const { user, session } = await opened({ frame: { ...healthyTrio, config: colourConfig } });
  await user.click(button("New colour"));
  await user.type(screen.getByRole("textbox", { name: "Name" }), "My red");
  const hex = screen.getByRole("textbox", { name: "Colour" });
  await user.clear(hex);
  await user.type(hex, "#12345");
  await user.click(screen.getByRole("button", { name: "Send write" }));
  expect(hex).toHaveAccessibleDescription(/is not a hex colour/);
  await user.type(hex, "6");
  await user.click(screen.getByRole("button", { name: "Send write" }));
  expect(session.commands).toMatchObject([{ draft: { payload: { kind: "colour", name: "My red", hex: "#123456" } } }]);
});

it("updates a receipt as the write replicates, and offers a retry if the outcome is unknown", async () => {
  const { user, session, emit } = await opened();
  const receipt: Receipt = {
    requestId: 77,
    clientId: c1,
    operation: { kind: "delete", id: "p-001" },
    startedAt: seconds(5),
    outcome: "pending",
    redirects: 1,
    version: { term: term(3), logIndex: logIndex(42) },
    storedOn: [r1, r2],
    rolledBack: [],
    latency: undefined,
  };
  await emit({ receipts: [receipt], followedItem: { ...followedItem, operations: [anItemWrite()] } });
  await user.click(screen.getByText("waiting, on 2 of 3"));
  expect(
    screen.getByText("waiting, redirected once · entry 42 of term 3 · on 2 of 3 replicas, r3 pending"),
  ).toBeVisible();
  await emit({ receipts: [{ ...receipt, outcome: "acknowledged", latency: millis(21) }] });
  expect(screen.getByText(/^acknowledged after 21 ms, redirected once/)).toBeVisible();
  await emit({ receipts: [{ ...receipt, outcome: "unknown" }] });
  await user.click(screen.getByRole("button", { name: "Retry with the same request id" }));
  expect(session.commands).toEqual([{ kind: "retry", requestId: 77 }]);
  await emit({ receipts: [{ ...receipt, outcome: "unknown", predatesRestore: true }] });
  expect(screen.getByText(/restored since, so this write cannot be retried/)).toBeVisible();
  expect(screen.queryByRole("button", { name: /^Retry/ })).toBeNull();
  await emit({ receipts: [{ ...receipt, outcome: "lost", storedOn: [], rolledBack: [r1, r2] }] });
  expect(screen.getByText(/^acknowledged, then lost, redirected once/)).toBeVisible();
  expect(screen.getByText(/rolled back on r1 and r2/)).toBeVisible();
  // A leaderless cluster has no log with which to deduplicate a retry.
  const config = aConfig(3, { mode: "leaderless" });
  await emit({
    ...leaderlessTrouble,
    clients: healthyTrio.clients,
    config,
    receipts: [{ ...receipt, outcome: "unknown" }],
  });
  expect(screen.getByRole("button", { name: "Retry as a new write" })).toBeVisible();
  expect(screen.getByText(/overwrites anything written since/)).toBeVisible();
  expect(screen.queryByRole("button", { name: /same request id/ })).toBeNull();
  const stamp = { at: seconds(5), coordinator: r1, life: seconds(0), count: 1 };
  const version = { term: term(0), logIndex: logIndex(0), stamp };
  await emit({ receipts: [{ ...receipt, version, outcome: "lost", storedOn: [r2, r3] }] });
  expect(screen.getByText(/back on 2 of 3 replicas$/)).toBeVisible();
});
