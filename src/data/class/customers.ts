/** A phone as a customer in the lecturer's run: its shop, and its order. */
import { type ClientId, clientId } from "../../base/ids.ts";
import type { Command, TimedCommand } from "../../model/protocol/commands.ts";
import type { RunConfig, WorkloadConfig } from "../../model/protocol/config.ts";
import { contentFor } from "../dataset.ts";

/** Number of products that a search on a phone asks for. */
export const PRODUCTS_ON_PHONE = 5;

const ORDER_ID = /^order-of-phone-(\d+)$/;

/** True if a run has shops with products and prices. */
export function hasShops({ dataset, clients }: WorkloadConfig): boolean {
  return dataset === "products" && clients > 0;
}

/** Phones are dealt to the shops in turn, so that neighbours differ. */
export function shopOfPhone(number: number, { clients }: WorkloadConfig): ClientId {
  return clientId(((number - 1) % clients) + 1);
}

export function orderIdOf(number: number): string {
  return `order-of-phone-${number}`;
}

/** The write with which the phone `number` orders the product at a position of the catalogue; undefined without one. */
export function orderCommand({ workload }: RunConfig, number: number, product: number): Command | undefined {
  const { items, dimension } = contentFor(workload);
  const description = items[product]?.drafts[0]?.payload.name;
  if (description === undefined) return undefined;
  // This vector is near no search, so that nobody finds orders among the products. It also compresses well in a link.
  const values = Float32Array.from({ length: dimension }, (_, at) => (at % 2 === 0 ? 1 : -1));
  const payload = {
    kind: "product",
    name: `Order of phone ${number}`,
    description,
    category: "Orders",
    priceCents: 0,
  } as const;
  const draft = { kind: "put", id: orderIdOf(number), values, payload } as const;
  return { kind: "write", client: shopOfPhone(number, workload), draft };
}

/** The names of the products that `commands` order, by the number of the phone. */
export function ordersIn(commands: readonly TimedCommand[]): ReadonlyMap<number, string> {
  const orders = new Map<number, string>();
  for (const { command } of commands) {
    if (command.kind !== "write" || command.draft.kind !== "put") continue;
    const { id, payload } = command.draft;
    const number = ORDER_ID.exec(id)?.[1];
    if (number !== undefined && payload.kind === "product") orders.set(Number(number), payload.description);
  }
  return orders;
}
