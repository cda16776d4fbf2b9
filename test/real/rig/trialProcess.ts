// The main process in a run's namespaces. When it exits, the kernel ends all others and frees the network and the data.
import { errorMessage } from "../../../src/base/formatText.ts";
import type { RunMessage, RunPlan } from "./layout.ts";
import { assertOwnNamespaces } from "./network.ts";
import { runRealTrial } from "./realTrial.ts";

function finish(message: RunMessage): void {
  process.send?.(message, () => process.exit(0));
}

function fail(error: unknown): void {
  console.error(error);
  finish({ kind: "failed", problem: errorMessage(error) });
}

assertOwnNamespaces();
// The channel closes however the command ends, even by SIGKILL.
if (!process.connected) process.exit(1);
process.once("disconnect", () => process.exit(1));
process.once("uncaughtException", fail);
process.once("message", ({ plan, logFolder }: { readonly plan: RunPlan; readonly logFolder: string }) => {
  const onStarted = (): unknown => process.send?.({ kind: "started" } satisfies RunMessage);
  runRealTrial(plan, logFolder, onStarted).then((result) => finish({ kind: "finished", result }), fail);
});
process.send?.({ kind: "loaded" } satisfies RunMessage);
