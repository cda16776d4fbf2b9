/** Links sent to phones never name a lesson, so the worker does not need the built-in scenarios to upgrade them. */
import type * as original from "../../../data/link/legacyScript.ts";

export const markLegacyScript: typeof original.markLegacyScript = (inputs) => inputs;
