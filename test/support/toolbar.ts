import { screen, within } from "@testing-library/react";
import type { UserEvent } from "@testing-library/user-event";

export const getVerdict = () => within(screen.getByRole("status", { name: /^Guarantees: / })).getByRole("button");

/** Opens the verdict's dialog, and returns queries for its counters. */
export async function openCounts(user: UserEvent) {
  await user.click(getVerdict());
  return within(await screen.findByRole("region", { name: "Counts" }));
}

export async function openClusterMenu(user: UserEvent) {
  await user.click(screen.getByRole("button", { name: /^Cluster: / }));
  return within(await screen.findByRole("dialog", { name: "Cluster" }));
}
