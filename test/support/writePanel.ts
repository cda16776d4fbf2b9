// Fixtures for the Write panel: a followed item and operations on it.
import { DEFAULT_CLUSTER } from "../../src/model/protocol/config/defaults.ts";
import type {
  FollowedItem,
  ItemRead,
  ItemVersion,
  ItemWrite,
} from "../../src/model/protocol/following/followedItem.ts";
import type { ItemPayload } from "../../src/model/protocol/item.ts";
import { c1, r1, r2, r3 } from "./frames.ts";

export const LARCH = {
  kind: "product",
  name: "Larch trail shoe",
  description: "For wet paths",
  category: "Shoes",
  priceCents: 19_900,
} as const;

export function aPrice(euros: number): ItemVersion {
  return { number: 2, payload: { ...LARCH, priceCents: euros * 100 }, repeatsPrice: false };
}

const REQUEST = { requestId: 77, clientId: c1, isBackground: false, replicaId: r2 };

export function anItemWrite(parts: Partial<ItemWrite> = {}): ItemWrite {
  return {
    ...REQUEST,
    kind: "write",
    version: aPrice(149),
    outcome: "pending",
    fate: "waiting",
    holders: [r1, r2],
    replacedBy: undefined,
    wasConcurrent: false,
    ...parts,
  };
}

export function anItemRead(parts: Partial<ItemRead> = {}): ItemRead {
  const answer = { outcome: "answered", versions: [aPrice(199)], missed: undefined } as const;
  return { ...REQUEST, kind: "read", policy: DEFAULT_CLUSTER, ...answer, ...parts };
}

export function anUnwrittenItem(
  id = "p-001",
  payload: ItemPayload = LARCH,
  values: Float32Array = Float32Array.of(1, 0),
): FollowedItem {
  const applied = [{ number: 1, payload, repeatsPrice: false }];
  return {
    id,
    shard: 0,
    latest: { payload, embedding: { values, digestLow: 0, digestHigh: 0 } },
    prices: payload.kind === "product" ? [payload.priceCents] : [],
    copies: [r1, r2, r3].map((replicaId) => ({
      replicaId,
      applied,
      logged: [],
      hints: [],
      isStopped: false,
      isStale: false,
    })),
    conflict: [],
    messages: [],
    operations: [],
    step: undefined,
    isAtStep: false,
    hasLaterFault: false,
    stepCount: 0,
  };
}
