/** Assigns each student's phone to a client in the lecturer's run, and turns its purchases into writes. */
import { type ClientId, clientId } from "../../base/ids.ts";
import type { Command, TimedCommand } from "../../model/protocol/commands.ts";
import type { RunConfig, WorkloadConfig } from "../../model/protocol/config/config.ts";
import { datasetForWorkload } from "../datasets/dataset.ts";

export const PHONE_SEARCH_RESULT_COUNT = 5;

const ORDER_ID = /^order-of-phone-(\d+)$/;

export function hasProductClients({ dataset, clients }: WorkloadConfig): boolean {
  return dataset === "products" && clients > 0;
}

/** Assigns phones round-robin, so that students who join one after another use different clients. */
export function clientForPhone(phoneNumber: number, { clients }: WorkloadConfig): ClientId {
  return clientId(((phoneNumber - 1) % clients) + 1);
}

export function phoneOrderId(phoneNumber: number): string {
  return `order-of-phone-${phoneNumber}`;
}

/** Builds the write for a purchase by phone `phoneNumber`. Returns undefined if `product` is not a catalogue index. */
export function createOrderCommand({ workload }: RunConfig, phoneNumber: number, product: number): Command | undefined {
  const { items, dimension } = datasetForWorkload(workload);
  const description = items[product]?.drafts[0]?.payload.name;
  if (description === undefined) return undefined;
  // This vector is far from every query, so orders stay out of search results. It also compresses well in a link.
  const values = Float32Array.from({ length: dimension }, (_, index) => (index % 2 === 0 ? 1 : -1));
  const payload = {
    kind: "product",
    name: `Order of phone ${phoneNumber}`,
    description,
    category: "Orders",
    priceCents: 0,
  } as const;
  const draft = { kind: "put", id: phoneOrderId(phoneNumber), values, payload } as const;
  return { kind: "write", client: clientForPhone(phoneNumber, workload), draft };
}

/** The names of the products that `commands` order, by the number of the phone. */
export function findPhoneOrders(commands: readonly TimedCommand[]): ReadonlyMap<number, string> {
  const productByPhone = new Map<number, string>();
  for (const { command } of commands) {
    if (command.kind !== "write" || command.draft.kind !== "put") continue;
    const { id, payload } = command.draft;
    const digits = ORDER_ID.exec(id)?.[1];
    if (digits !== undefined && payload.kind === "product") productByPhone.set(Number(digits), payload.description);
  }
  return productByPhone;
}
