// The timeouts for all tests. They are generous, because they exist to catch hangs and not to measure speed. No test
// sets its own.

/** For a whole test or hook. */
export const TEST_TIMEOUT_MS = 240_000;

/** For a walk through hundreds of random controls, which cannot be split without losing its state. */
export const WALK_TIMEOUT_MS = 5 * TEST_TIMEOUT_MS;

/**
 * For a single wait. It expires before the test does, so that the failure names the condition. While you rename
 * controls, set REPLICASCOPE_WAIT_MS to a few thousand, so that tests which look for the old names fail sooner.
 */
export const WAIT_TIMEOUT_MS = Number(globalThis.process?.env.REPLICASCOPE_WAIT_MS ?? TEST_TIMEOUT_MS / 2);

/** Replaces `WAIT_TIMEOUT_MS` in the quick suite, whose whole run takes about as long as one such wait. */
export const QUICK_WAIT_TIMEOUT_MS = Number(globalThis.process?.env.REPLICASCOPE_WAIT_MS ?? 30_000);

/** Options for one attempt inside a retry loop. */
export const SINGLE_ATTEMPT = { timeout: 3_000 };
