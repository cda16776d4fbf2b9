/** Helpers that reach the fields of the Settings panel. */
import { act, screen, within } from "@testing-library/react";
import type { UserEvent } from "@testing-library/user-event";
import type { AppServices } from "../../src/view/ui/shared/hooks/appContext.ts";

/** Opens the Settings panel and unfolds the sections with these titles. */
export async function openSettings(
  { user, store }: { readonly user: UserEvent; readonly store: AppServices["store"] },
  ...titles: readonly string[]
): Promise<void> {
  act(() => store.getState().openPanel("settings"));
  for (const name of titles) {
    const section = within(await screen.findByRole("region", { name }));
    const folded = section.queryByRole("button", { expanded: false });
    if (folded !== null) await user.click(folded);
  }
}
