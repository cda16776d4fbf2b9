/** The page's own address, and the check of addresses that people enter. The page only loads files from its own site. */

/** An address on this site, or a sentence about the problem with it. */
export type OwnAddress = { readonly ok: true; readonly url: URL } | { readonly ok: false; readonly problem: string };

/** The complete form of a typed address, which may be relative to this page; a problem if it is on another site. */
export function ownAddress(text: string): OwnAddress {
  let url: URL;
  try {
    url = new URL(text, location.href);
  } catch {
    return { ok: false, problem: `“${text}” is no address.` };
  }
  if (url.origin === location.origin) return { ok: true, url };
  return { ok: false, problem: `“${text}” is on another site. Download it, and open the file here.` };
}

/** Parameters of the page's address that ask for a run or for vectors. */
const ASKING = ["scenario", "seed", "lesson", "data"];

/** The address `page` without parameters that ask for a run or for vectors. */
export function plainAddress(page: string): string {
  const url = new URL(page);
  for (const key of ASKING) url.searchParams.delete(key);
  url.hash = "";
  return url.href;
}

/** Names with which a computer addresses only itself. */
const THIS_COMPUTER = /^(.*\.)?localhost\.?$|^127(\.\d+){3}$|^0\.0\.0\.0$|^\[::1?\]$/;

/** The address of this page without query and fragment. */
export function pageHere(): string {
  return new URL(location.pathname, location.href).href;
}

/** True when phones and other computers can open this page. */
export function isReachable(page: string): boolean {
  const { protocol, hostname } = new URL(page);
  return /^https?:$/.test(protocol) && !THIS_COMPUTER.test(hostname);
}
