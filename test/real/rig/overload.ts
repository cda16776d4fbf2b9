// Tells an overloaded machine from a database's outage. No sign depends on what happened to the cluster after a fault.

/** A longer delay of the rig itself could turn "no outage" into a pause. */
const MAX_OWN_DELAY_MS = 500;
/** A later step would make the fault shorter or longer than the scenario's. */
const MAX_STEP_DELAY_MS = 250;

export interface LoadObservations {
  /** By the drill's own rule for an outage, before the first fault or in a run without one. */
  readonly hadOutageWithoutFault: boolean;
  /** Whether a search or a probe failed or was wrong in that time. */
  readonly hadBadSearchWithoutFault: boolean;
  readonly keptLeaders: boolean;
  /** The longest time for which the process of the clients did not run. */
  readonly longestOwnDelayMs: number;
  readonly longestStepDelayMs: number;
}

export function listOverloadSigns(seen: LoadObservations): readonly string[] {
  return [
    ...(seen.hadOutageWithoutFault ? ["writes stalled although nothing had failed"] : []),
    ...(seen.hadBadSearchWithoutFault ? ["a search got no answer or a wrong one although nothing had failed"] : []),
    ...(seen.keptLeaders ? [] : ["the roles changed although nothing had failed"]),
    ...(seen.longestOwnDelayMs > MAX_OWN_DELAY_MS
      ? [`the clients did not get to run for ${Math.round(seen.longestOwnDelayMs)} ms`]
      : []),
    ...(seen.longestStepDelayMs > MAX_STEP_DELAY_MS
      ? [`a fault or repair came ${Math.round(seen.longestStepDelayMs)} ms late`]
      : []),
  ];
}
