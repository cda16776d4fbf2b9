import { screen, within } from "@testing-library/react";

/** Waits until the lazily loaded form is in the side panel. */
export async function findPartitionPanel(): Promise<HTMLElement> {
  const panel = await screen.findByRole("region", { name: "Partition the network" });
  await within(panel).findByRole("button", { name: "Cancel" });
  return panel;
}
