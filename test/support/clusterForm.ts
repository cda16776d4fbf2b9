// Fills in the cluster form in component tests.
import { screen, within } from "@testing-library/react";
import type { UserEvent } from "@testing-library/user-event";

/** Waits for the form, and replaces the text of each named field. Returns the form's dialog. */
export async function fillClusterForm(user: UserEvent, fields: Readonly<Record<string, string>>): Promise<HTMLElement> {
  const dialog = await screen.findByRole("dialog", { name: "Describe your cluster" });
  for (const [name, text] of Object.entries(fields)) {
    const field = within(dialog).getByRole("textbox", { name });
    await user.clear(field);
    await user.type(field, text);
  }
  return dialog;
}

/** Opens the form from Settings or the cluster menu, and submits it with another replica count. */
export async function submitReplicaCount(user: UserEvent, count: number): Promise<void> {
  await user.click(await screen.findByRole("button", { name: "Describe your cluster…" }));
  const dialog = await fillClusterForm(user, { Replicas: String(count) });
  await user.click(within(dialog).getByRole("button", { name: "Start" }));
}
