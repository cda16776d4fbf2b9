// `vi.waitFor` and `vi.waitUntil` give up after a second, and no setting of Vitest's changes that.

import { vi } from "vitest";
import { WAIT } from "./patience.ts";

const { waitFor, waitUntil } = vi;

vi.waitFor = (callback, options) => waitFor(callback, withPatience(options));
vi.waitUntil = (callback, options) => waitUntil(callback, withPatience(options));

function withPatience(options: Parameters<typeof waitFor>[1]) {
  return typeof options === "number" ? options : { timeout: WAIT, ...options };
}
