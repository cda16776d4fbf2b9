/** What a class session keeps across a reload: the chosen network, and the roster of a server that has stopped. */
import { type Roster, rosterSchema } from "../../data/classroom/classMessages.ts";
import { PRESENCE_TIMEOUT_MS } from "../../data/classroom/limits.ts";
import { tryLocalStorage, trySetLocalItem } from "./safeLocalStorage.ts";

const ADDRESS_STORAGE_KEY = "replicascope-class-address";
const ROSTER_STORAGE_KEY = "replicascope-class-roster";

export function savePreferredAddress(address: string): void {
  trySetLocalItem(ADDRESS_STORAGE_KEY, new URL(address).hostname);
}

/** Moves the address that the lecturer chose to the front, if this computer still has it. */
export function sortByPreference(addresses: readonly string[]): readonly string[] {
  const preferredAddress = tryLocalStorage()?.getItem(ADDRESS_STORAGE_KEY);
  const rank = (address: string): number => (new URL(address).hostname === preferredAddress ? 0 : 1);
  return addresses.toSorted((a, b) => rank(a) - rank(b));
}

/** A roster, the token of the server that sent it, and when, in milliseconds since 1970. */
export interface ReceivedRoster {
  readonly roster: Roster;
  readonly key: string;
  readonly at: number;
}

export function saveRoster(received: ReceivedRoster | undefined): void {
  if (received === undefined) tryLocalStorage()?.removeItem(ROSTER_STORAGE_KEY);
  else trySetLocalItem(ROSTER_STORAGE_KEY, JSON.stringify(received));
}

export function loadRoster(): ReceivedRoster | undefined {
  const text = tryLocalStorage()?.getItem(ROSTER_STORAGE_KEY);
  if (!text) return undefined;
  try {
    const { roster, key, at } = JSON.parse(text);
    if (Date.now() - at < PRESENCE_TIMEOUT_MS)
      return { roster: rosterSchema.parse(roster), key: String(key), at: Number(at) };
  } catch (error) {
    console.warn("The saved class roster is damaged, so the class starts empty.", error);
  }
  saveRoster(undefined);
  return undefined;
}
