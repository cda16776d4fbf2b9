/** A broken invariant of the model: a defect of this program, never something that happens in operation. */

export class InvariantError extends Error {
  override readonly name = "InvariantError";
}

export function assert(condition: boolean, message: string): asserts condition {
  if (!condition) throw new InvariantError(message);
}

/**
 * Returns `value`, which must be present; throws {@link InvariantError} with the name `description` when it is missing.
 */
export function assertDefined<T>(value: T | undefined | null, description: string): T {
  if (value === undefined || value === null) throw new InvariantError(`${description} is missing`);
  return value;
}

/** Ends an exhaustive `switch`: the call compiles only if every case was handled. */
export function assertNever(value: never): never {
  throw new InvariantError(`unhandled case ${JSON.stringify(value)}`);
}
