/** The run that the page opens with. It is the same every time, so that a lecturer can rehearse it. */
import { type Micros, seconds } from "../base/units.ts";
import { FIRST_SEED, firstPageRun } from "../model/protocol/config/defaults.ts";
import type { RunInputs } from "../model/protocol/session.ts";

/** By this time a leader has been elected and the clients are writing and searching. */
export const FIRST_RUN_START_TIME: Micros = seconds(5);

export function defaultInputs(): RunInputs {
  return { config: firstPageRun(FIRST_SEED), commands: [] };
}
