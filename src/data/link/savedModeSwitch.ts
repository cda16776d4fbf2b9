/** The results from before a switch to or from leaderless mode, as a link or an autosave holds them. */
import * as z from "zod/mini";
import { micros } from "../../base/units.ts";
import type { ModeSwitch } from "../../model/protocol/writes/modeCounts.ts";
import { booleanSchema, integerWithin, oneOf, strictRecord } from "../scenarios/parsing/validators.ts";

const MODES = ["asynchronous", "quorum", "synchronous", "leaderless"] as const;
const count = integerWithin(0, Number.MAX_SAFE_INTEGER);

const fault = strictRecord({ name: z.string(), leaderSide: z.optional(count) });

const result = strictRecord({
  mode: oneOf(MODES),
  acknowledged: count,
  failures: strictRecord({ failed: count, unknown: count, succeededLate: count, skipped: count }),
  faults: z.optional(z.readonly(z.array(fault))),
  lost: count,
  atRisk: count,
  replay: z.optional(oneOf(["included", "excluded"])),
  isRecorded: z.optional(booleanSchema),
});

export const modeSwitchSchema = strictRecord({
  /** In microseconds. */
  at: count,
  to: oneOf(MODES),
  earlier: z.readonly(z.array(result).check(z.maxLength(MODES.length))),
  replayed: z.optional(result),
});

export function decodeModeSwitch(savedSwitch: z.infer<typeof modeSwitchSchema> | undefined): {
  readonly modeSwitch?: ModeSwitch;
} {
  return savedSwitch === undefined ? {} : { modeSwitch: { ...savedSwitch, at: micros(savedSwitch.at) } };
}
