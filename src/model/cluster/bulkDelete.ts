/** Deletes every product of a category, as a faulty import job would. */
import type { BackupCommand } from "../protocol/backups/backups.ts";
import type { ItemPayload } from "../protocol/item.ts";
import type { RequestId } from "../protocol/replication/log.ts";
import { hasItem } from "./acknowledgedItems.ts";
import { enqueueClientInput } from "./applyEffects.ts";
import type { ClusterState } from "./state.ts";
import { type Problem, problem } from "./valueChecks.ts";
import type { World } from "./world.ts";

export function isInCategory(payload: ItemPayload | undefined, category: string): boolean {
  return payload?.kind === "product" && payload.category === category;
}

export function isBulkDelete({ bulkDeletes }: Pick<World, "bulkDeletes">, requestId: RequestId): boolean {
  return bulkDeletes.some(({ firstRequest, count }) => requestId >= firstRequest && requestId < firstRequest + count);
}

/** The existing products of the category, from the catalogue and from the user's recent writes. */
function listProducts({ workload: { catalogue }, writes, items }: World, category: string): readonly string[] {
  const payloads = new Map(catalogue.map(({ id, drafts }) => [id, drafts[0]?.payload]));
  for (const { operation, outcome } of writes)
    if (operation.kind === "put" && outcome === "acknowledged") payloads.set(operation.id, operation.payload);
  return [...payloads].flatMap(([id, payload]) =>
    isInCategory(payload, category) && hasItem(items, catalogue, id) ? id : [],
  );
}

export function validateBulkDelete(state: World, category: string): Problem {
  if (listProducts(state, category).length > 0) return undefined;
  const payloads = state.workload.catalogue.map(({ drafts }) => drafts[0]?.payload);
  const categories = new Set(payloads.flatMap((payload) => (payload?.kind === "product" ? payload.category : [])));
  if (categories.size === 0) return problem("category", 'Only the data set "products" has categories.');
  const hint = categories.has(category) ? "" : ` Choose one of: ${[...categories].join(", ")}.`;
  return problem("category", `The category "${category}" has no products.${hint}`);
}

/** Stops the workload from writing the products again, unless it would have nothing left to write. */
function removeFromWorkload({ workload: { catalogue, pools } }: World, category: string): void {
  const isOther = (position: number): boolean => !isInCategory(catalogue[position]?.drafts[0]?.payload, category);
  for (const { present, absent } of pools) {
    if (!present.some(isOther)) continue;
    for (const positions of [present, absent])
      for (const position of positions.splice(0)) if (isOther(position)) positions.push(position);
  }
}

export function deleteCategory(
  state: ClusterState,
  { client, category }: Extract<BackupCommand, { kind: "deleteCategory" }>,
  firstRequest: RequestId,
): void {
  const ids = listProducts(state, category);
  removeFromWorkload(state, category);
  state.bulkDeletes = [...state.bulkDeletes, { at: state.now, category, firstRequest, count: ids.length }];
  for (const id of ids)
    enqueueClientInput(
      state,
      client,
      { kind: "ask", request: { kind: "write", operation: { kind: "delete", id }, isBulk: true } },
      state.now,
    );
}
