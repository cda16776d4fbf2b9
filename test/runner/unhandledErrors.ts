/**
 * Vitest reports each import to its main process, and cancels the report if a test file ends during a lazy import. From
 * Node 22.15 on, Vitest catches that cancellation itself. On older versions, it would fail a run whose tests all passed.
 */
const CANCELLED_IMPORT_REPORT = '[vitest-worker]: Closing rpc while "ensureModuleGraphEntry" was pending';

/** Whether an unhandled error fails the run. */
export function shouldFailRun({ message }: { readonly message: string }): boolean {
  return message !== CANCELLED_IMPORT_REPORT;
}
