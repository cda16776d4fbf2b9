/** Remembers the parts of the page that a person has opened, except in lessons, presentations, frames and links. */
import { hasOpened, type Opened, openedHere, storeOpened } from "../storage/openedHere.ts";
import type { RunStorage } from "../storage/runStorage.ts";
import type { ViewState, ViewStore } from "../store/viewStore.ts";
import { isFramed } from "./framed.ts";
import { CRAMPED } from "./windows.ts";

/** Parameters of the page's address that ask for a lesson, a scenario or a presentation. */
const NAMED = ["lesson", "scenario", "present"];

/** True when the address asks for no lesson, frame or link. The page then opens the parts that the person left open. */
function isOwn({ search, hash }: Pick<Location, "search" | "hash">): boolean {
  const query = new URLSearchParams(search);
  return hash.length <= 1 && !isFramed(search) && NAMED.every((name) => !query.has(name));
}

/** True when there is no room for the panel beside the stage. It then stays closed even while all parts are shown. */
export function isNarrow(): boolean {
  return matchMedia(CRAMPED).matches;
}

/** The parts that are open when the page starts with this address. */
export function openedAt(address: Pick<Location, "search" | "hash">): Opened {
  const here = openedHere();
  if (new URLSearchParams(address.search).get("show") === "all")
    return { ...here, all: true, panel: !isNarrow(), foot: true };
  return isOwn(address) ? here : { ...here, all: false, panel: false, foot: false };
}

function openedIn({ showsAll, sheetOpen, footOpen, singleKeys }: ViewState): Opened {
  return { all: showsAll, panel: sheetOpen, foot: footOpen, keys: singleKeys };
}

/**
 * Opens the parts that belong to this address, and stores later changes, except during lessons. Returns a function that
 * stops storing.
 */
export function followOpened(store: ViewStore, address: Pick<Location, "search" | "hash">): () => void {
  const { all, panel, foot, keys } = openedAt(address);
  store.setState({ showsAll: all, sheetOpen: panel, footOpen: foot, singleKeys: keys });
  const isKept = isOwn(address);
  return store.subscribe((now, before) => {
    // The choice of single-letter shortcuts is always stored.
    if (now.singleKeys !== before.singleKeys) storeOpened({ ...openedHere(), keys: now.singleKeys });
    if (!isKept || now.lesson !== undefined || now.presents) return;
    const [left, right] = [openedIn(now), openedIn(before)];
    if (left.all !== right.all || left.panel !== right.panel || left.foot !== right.foot) storeOpened(left);
  });
}

/**
 * Tells returning visitors once that the page now shows less than in former versions. They are recognised by their
 * stored runs, so this must be called before the first run of this visit is stored.
 */
export async function sayLess(store: ViewStore, runs: Pick<RunStorage, "list">): Promise<void> {
  if (hasOpened()) return;
  storeOpened(openedHere());
  if ((await runs.list()).length > 0) store.setState({ saysLess: true });
}
