// The limits of all tests. They find what hangs; how fast a machine is, or how busy, proves nothing. No test has a limit of its own.

/** Milliseconds for a test, or for what runs before or after it. */
export const PATIENCE = 240_000;

/** Milliseconds for one thing that a test waits for: shorter, so that the report says which. */
export const WAIT = PATIENCE / 2;

/** For one of several tries, each of which may fail. */
export const ONE_TRY = { timeout: 3_000 };
