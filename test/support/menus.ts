/** Helpers that choose menu items. A string matches the start of an item's name. */
import { act, screen, waitFor } from "@testing-library/react";
import type { UserEvent } from "@testing-library/user-event";
import { expect } from "vitest";

type MenuPath = readonly (string | RegExp)[];

/** Follows a path through the open menu. Uses the keyboard, because hovering over submenus needs a layout engine. */
export async function chooseMenuItem(user: UserEvent, ...path: MenuPath): Promise<void> {
  for (const label of path) {
    const name = typeof label === "string" ? (text: string) => text.startsWith(label) : label;
    // The innermost submenu comes last in the document.
    const items = await screen.findAllByRole("menuitem", { name });
    act(() => items.at(-1)?.focus());
    await user.keyboard("{Enter}");
  }
}

export async function chooseFromMainMenu(user: UserEvent, ...path: MenuPath): Promise<void> {
  await user.click(screen.getByRole("button", { name: "Menu" }));
  await chooseMenuItem(user, ...path);
}

export async function chooseView(user: UserEvent, title: string): Promise<void> {
  await user.click(screen.getByRole("button", { name: /^View: / }));
  const name = (text: string) => text.startsWith(title);
  await screen.findByRole("menu");
  if (screen.queryByRole("menuitemradio", { name }) === null) await chooseMenuItem(user, "More views");
  const item = await screen.findByRole("menuitemradio", { name });
  act(() => item.focus());
  await user.keyboard("{Enter}");
  await waitFor(() => expect(screen.queryByRole("menu")).toBeNull());
}
