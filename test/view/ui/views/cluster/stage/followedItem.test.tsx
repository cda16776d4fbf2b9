// Tests what the stage says about a followed item.

import { act, screen, waitFor } from "@testing-library/react";
import { expect, it } from "vitest";
import { millis } from "../../../../../../src/base/units.ts";
import { DEFAULT_CLUSTER } from "../../../../../../src/model/protocol/config/defaults.ts";
import type {
  FollowedItem,
  ItemRead,
  ItemVersion,
  ReplicaCopy,
} from "../../../../../../src/model/protocol/following/followedItem.ts";
import type { Frame } from "../../../../../../src/model/protocol/frame.ts";
import { aFlight, anOperation, c1, healthyTrio, r1, r2, r3 } from "../../../../../support/frames.ts";
import { renderStage } from "../../../../../support/renderStage.tsx";

function aVersion(number: number, euros: number): ItemVersion {
  const payload = { kind: "product", name: "Shoe", description: "", category: "", priceCents: 100 * euros } as const;
  return { number, payload, repeatsPrice: false };
}

const [OLD, NEW] = [aVersion(1, 199), aVersion(2, 149)];
const COPY: ReplicaCopy = { replicaId: r1, applied: [OLD], logged: [], hints: [], isStale: false, isStopped: false };

function withFollowed(parts: Partial<FollowedItem>, frame = healthyTrio): Frame {
  const item = { id: "p-001", shard: 0, latest: undefined, prices: [], conflict: [] };
  const steps = { step: undefined, isAtStep: false, hasLaterFault: false, stepCount: 0 };
  return {
    ...frame,
    isPlaying: false,
    followedItem: { ...item, ...steps, copies: [COPY], messages: [], operations: [], ...parts },
  };
}

function readTexts(selector: string): string {
  return [...document.querySelectorAll(selector)].map(({ textContent }) => textContent).join(" ");
}

it.each<[string, string, Partial<ReplicaCopy>]>([
  ["€199", "has €199", {}],
  ["€199 stale €149 in its log", "has €199, stale, €149 in its log", { logged: [NEW], isStale: true }],
  ["absent", "item absent", { applied: [] }],
  ["deleted", "item deleted", { applied: [{ ...NEW, payload: undefined }] }],
  ["€149 €199", "has siblings €149 and €199", { applied: [NEW, OLD] }],
  ["€199 on its disk", "has €199 on its disk", { isStopped: true }],
  ["€199 hint for r3", "has €199, keeps €199 as a hint for r3", { hints: [{ to: r3, version: OLD }] }],
])("labels a replica with %s", async (label, name, parts) => {
  await renderStage({ frame: withFollowed({ copies: [{ ...COPY, ...parts }] }) });
  await screen.findByRole("button", { name: new RegExp(`^replica r1.*, ${name}$`) });
  expect(readTexts(".copy-value, .copy-note")).toBe(label);
});

it("labels only the item's messages, marks a lost one, and removes the labels afterwards", async () => {
  const flights = [
    aFlight(r1, r2, 0, { id: 1 }),
    aFlight(r1, r3, 0.5, { id: 2, lostAt: healthyTrio.virtualNow }),
    aFlight(r2, r1, 0.5, { id: 3 }),
  ];
  const messages = flights
    .slice(0, 2)
    .map(({ id, from, to }) => ({ messageId: id, from, to, role: "copy", versions: [NEW] }) as const);
  const { services } = await renderStage({ frame: withFollowed({ messages }, { ...healthyTrio, flights }) });
  await waitFor(() => expect(readTexts(".message-label")).toBe("€149 × €149 dropped"));
  expect(document.querySelector("canvas.stage-flights")).toHaveAttribute("data-dimmed");
  act(() => services.frames.publish(healthyTrio));
  expect(document.querySelector(".message-label, .copy-label, [data-dimmed]")).toBeNull();
});

it.each([
  [true, "missed its write"],
  [false, "stale"],
])("keeps the user's read beside its client (own write: %s)", async (isOwn, warning) => {
  const read: ItemRead = {
    ...anOperation(r3),
    kind: "read",
    clientId: c1,
    replicaId: r3,
    isBackground: false,
    outcome: "answered",
    versions: [OLD],
    missed: { version: NEW, isOwn },
    policy: DEFAULT_CLUSTER,
  };
  await renderStage({
    frame: withFollowed({ operations: [read, { ...read, isBackground: true, outcome: "pending" }] }),
  });
  expect(await screen.findByRole("button", { name: /^client c1.*read €199/ })).toHaveTextContent(
    `read €199 ${warning}`,
  );
});

it("marks a client whose search missed its write, whether or not the item is followed", async () => {
  const missedWrite = {
    id: "p-001",
    deleted: false,
    age: millis(40),
    answeredBy: r3,
    wasReplicaBehind: true,
    wasOutstamped: false,
  };
  const clients = healthyTrio.clients.map((client) => ({
    ...client,
    missedWrite,
    last: anOperation(r3, { operation: "search", outcome: "answered" }),
  }));
  const { services } = await renderStage({ frame: { ...healthyTrio, clients } });
  const client = screen.getByRole("button", { name: /^client c1.*missed its write from 40/ });
  expect(client).toHaveAttribute("data-sign", "warning");
  expect(client).toHaveTextContent("missed its write");
  act(() => services.frames.publish(withFollowed({}, { ...healthyTrio, clients })));
  await waitFor(() => expect(client).toHaveTextContent("its search missed its write"));
});
