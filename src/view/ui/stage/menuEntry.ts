/** The type of a menu entry on the stage, and the entries that several menus share. */
import type { Address } from "../../../base/ids.ts";
import type { Command } from "../../../model/protocol/commands.ts";
import { giveCommand } from "../../page/giveCommand.ts";
import type { ViewState } from "../../store/viewStore.ts";
import type { AppServices } from "../appContext.ts";

/** One menu entry; with `choices` it opens a submenu. */
export interface MenuEntry {
  readonly id: string;
  readonly name: string;
  /** The cost of the entry, in a second line. */
  readonly note?: string | undefined;
  /** The keyboard shortcut with the same effect, if there is one. */
  readonly key?: string;
  /** True for an entry that few people need. A phone shows a group of these only on request. */
  readonly isRare?: boolean;
  readonly perform?: (services: AppServices) => void | Promise<void>;
  readonly choices?: readonly MenuEntry[];
}

/** Entries that belong together; a line separates groups. */
export type MenuGroup = readonly MenuEntry[];

/** Returns a function that gives commands one after the other, and stops at the first one that is refused. */
export function givingCommands(commands: readonly Command[]) {
  return async (services: AppServices) => {
    for (const command of commands) if (!(await giveCommand(services, command))) return;
  };
}

/** A menu entry that gives these commands one after the other. */
export function ordering(id: string, name: string, ...commands: readonly Command[]): MenuEntry {
  return { id, name, perform: givingCommands(commands) };
}

/** Commands that cut or restore both directions of a link. */
export function bothDirections(kind: "cut" | "restore", from: Address, to: Address): readonly Command[] {
  return [
    { kind, from, to },
    { kind, from: to, to: from },
  ];
}

/** The ends of a link whose messages do not reach the other end: `a`, `b`, both or neither. */
export function cutDirections(a: Address, b: Address, { cuts }: ViewState): readonly Address[] {
  const isCut = (from: Address, to: Address) => cuts.some((cut) => cut.from === from && cut.to === to);
  return [...(isCut(a, b) ? [a] : []), ...(isCut(b, a) ? [b] : [])];
}

/** The entry that restores all links; empty when no link is cut. */
export function healingEntries({ cuts }: ViewState): readonly MenuGroup[] {
  return cuts.length === 0 ? [] : [[{ ...ordering("heal", "Heal the network", { kind: "heal" }), key: "H" }]];
}
