/** Addresses of the page for frames on other sites. They have `?embed=1` in their query. */

const KEY = "embed";

/** True when the query of an address means that the page is in a frame. */
export function isFramed(query: string = globalThis.location?.search ?? ""): boolean {
  return new URLSearchParams(query).has(KEY);
}

/** The address of the complete page for the address of a frame. Both show the same run, lesson or scenario. */
export function wholeAddress(address: string): string {
  const whole = new URL(address);
  whole.searchParams.delete(KEY);
  return whole.href;
}

/** The address for a frame that shows the same run, lesson or scenario. */
export function frameAddress(address: string): string {
  const framed = new URL(address);
  framed.searchParams.set(KEY, "1");
  return framed.href;
}
