/** The type of a menu entry on the stage, and the entries that several menus share. */

import { type Address, CONTROLLER } from "../../../../../base/ids.ts";
import type { Command } from "../../../../../model/protocol/commands.ts";
import { type DispatchOptions, dispatchCommand } from "../../../../controllers/dispatchCommand.ts";
import { type Intention, intention } from "../../../../controllers/intentions/intention.ts";
import { displayName } from "../../../../names/shownNames.ts";
import type { ViewState } from "../../../../store/viewStore.ts";
import { isEmbedded } from "../../../shared/browser/embedUrl.ts";
import type { AppServices } from "../../../shared/hooks/appContext.ts";

/** One menu entry; with `choices` it opens a submenu. */
export interface MenuEntry {
  readonly id: string;
  readonly name: string;
  /** A second line that explains the action's cost. */
  readonly note?: string | undefined;
  /** Why the entry is disabled. It replaces the note. */
  readonly unavailableReason?: string | undefined;
  /** The keyboard shortcut with the same effect, if there is one. */
  readonly key?: string;
  readonly perform?: (services: AppServices) => unknown;
  readonly choices?: readonly MenuEntry[];
}

/** Entries that belong together; a line separates groups. */
export type MenuGroup = readonly MenuEntry[];

/** Returns an action that sends the commands in sequence, stopping at the first rejection. */
export function createCommandAction(commands: readonly Command[], options?: DispatchOptions): Intention {
  return intention(async (turn) => {
    for (const command of commands) if (!(await dispatchCommand(turn, command, options))) return;
  });
}

/** A menu entry that sends the commands in sequence. */
export function commandMenuEntry(id: string, name: string, ...commands: readonly Command[]): MenuEntry {
  return { id, name, perform: createCommandAction(commands) };
}

/** A submenu with these entries, or nothing if there are none. */
export function submenuEntries(id: string, name: string, choices: readonly MenuEntry[]): MenuGroup {
  return choices.length === 0 ? [] : [{ id, name, choices }];
}

/** Entries that open the side panel, or nothing in an embedded page, which has no panel. */
export function panelEntries(...entries: MenuGroup): MenuGroup {
  return isEmbedded() ? [] : entries;
}

export function twoWayLinkCommands(kind: "cut" | "restore", from: Address, to: Address): readonly Command[] {
  return [
    { kind, from, to },
    { kind, from: to, to: from },
  ];
}

/** The ends of a link whose messages do not reach the other end: `a`, `b`, both or neither. */
export function blockedSenders(a: Address, b: Address, { disconnectedLinks }: ViewState): readonly Address[] {
  const isBlocked = (from: Address, to: Address) =>
    disconnectedLinks.some((link) => link.from === from && link.to === to);
  return [...(isBlocked(a, b) ? [a] : []), ...(isBlocked(b, a) ? [b] : [])];
}

/** The entry that restores all links; empty when no link is cut. */
export function healMenuEntries({ disconnectedLinks }: ViewState): readonly MenuGroup[] {
  return disconnectedLinks.length === 0
    ? []
    : [[{ ...commandMenuEntry("heal", "Heal the network", { kind: "heal" }), key: "H" }]];
}

/** An entry that disconnects or reconnects the link to a replica or to the controller. */
export function linkEntry(from: Address, to: Address, state: ViewState): MenuEntry {
  const name = to === CONTROLLER ? "the controller" : displayName(to);
  return blockedSenders(from, to, state).length > 0
    ? commandMenuEntry(`restore-${to}`, `Reconnect to ${name}`, ...twoWayLinkCommands("restore", from, to))
    : commandMenuEntry(`cut-${to}`, `Disconnect from ${name}`, ...twoWayLinkCommands("cut", from, to));
}
