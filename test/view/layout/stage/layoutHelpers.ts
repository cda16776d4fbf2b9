// Shared by the tests of the stage layout.

import { assertDefined } from "../../../../src/base/assert.ts";
import { LATENCY_STEPS } from "../../../../src/view/layout/network/latencySteps.ts";
import type { StageInput } from "../../../../src/view/layout/stage/stageInput.ts";

export const DESK = { width: 998, height: 754 };
export const PHONE = { width: 390, height: 430 };
export const COUNTS = [1, 2, 3, 4, 5, 6, 7, 8, 9];

/** `steps` maps a replica id to its distance step. */
export function withDistantReplicas(cast: StageInput, steps: Readonly<Record<number, number>>): StageInput {
  const distantReplicas = cast.ring.flatMap((id) => {
    const latencyStep = steps[id] ?? 0;
    return latencyStep === 0
      ? []
      : [{ replicaId: id, latencyStep, extraLatency: assertDefined(LATENCY_STEPS[latencyStep], "a distance") }];
  });
  return { ...cast, distantReplicas };
}
