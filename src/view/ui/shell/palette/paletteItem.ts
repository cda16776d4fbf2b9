import type { AppServices } from "../../shared/hooks/appContext.ts";
import type { Searchable } from "../../teaching/glossary/rankMatches.ts";

/** One row of the command palette. Its title is unique within its group. */
export interface PaletteItem extends Searchable {
  /** A keyboard shortcut, or a label such as "Lesson 7". */
  readonly badge?: string | undefined;
  /** Why the item cannot be used now. Undefined if it can. */
  readonly unavailableReason?: string | undefined;
  /** Shared by items that do the same thing to different replicas or machines. */
  readonly family?: string | undefined;
  /** True for lessons, where Enter must advance the lesson rather than press the button that opened the palette. */
  readonly takesFocus?: boolean;
  readonly perform: (services: AppServices) => unknown;
}
