// Scales randomised tests between `test:all` and `test:long`.

/** True under `npm run test:long`. Browser tests have no `process`, so they read Vite's environment. */
export const isLongSuite =
  (typeof process === "undefined" ? import.meta.env.REPLICASCOPE_ALL_CASES : process.env.REPLICASCOPE_ALL_CASES) !==
  undefined;

/**
 * Returns `all` in the long suite and `everyCommit` otherwise. The test must still be meaningful with the smaller
 * count.
 */
export function caseCount(all: number, everyCommit: number): number {
  return isLongSuite ? all : everyCommit;
}
