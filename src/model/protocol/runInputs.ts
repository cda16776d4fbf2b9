import type { TimedCommand } from "./commands.ts";
import type { RunConfig } from "./config/config.ts";

/** The inputs that determine a run completely. */
export interface RunInputs {
  readonly config: RunConfig;
  readonly commands: readonly TimedCommand[];
}
