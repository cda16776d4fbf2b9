import type { AppServices, IntentionOptions, Turn } from "../services.ts";

/** An action that waits for its turn. It resolves to undefined if it has failed, which a notice then says. */
export type Intention<Args extends readonly unknown[] = [], Result = void> = (
  services: AppServices,
  ...args: Args
) => Promise<Result | undefined>;

/**
 * Defines an action that changes or moves the run. Calling it appends `apply` to the queue. Calling it with a turn
 * instead of the page's services applies it at once, as a part of that turn's transaction.
 */
export function intention<Args extends readonly unknown[], Result>(
  apply: (turn: Turn, ...args: Args) => Promise<Result>,
  options: IntentionOptions = {},
): Intention<Args, Result> {
  return (services, ...args) => services.intentions.append(services, (turn) => apply(turn, ...args), options);
}
