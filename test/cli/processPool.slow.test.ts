import { spawn } from "node:child_process";
import { once } from "node:events";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";

it("replaces a child process that is killed during a job, and one that is killed while it is idle", async () => {
  const script = fileURLToPath(new URL("../support/killPoolProcesses.ts", import.meta.url));
  const command = spawn(process.execPath, ["--import", import.meta.resolve("tsx"), script]);
  const [printed, errors] = [command.stdout.toArray(), command.stderr.toArray()];
  // The children inherit stderr, so it closes only once all of them have exited.
  expect([await once(command, "close"), (await errors).join("")]).toEqual([[0, null], ""]);
  expect((await printed).join("").trim().split("\n")).toEqual([
    "a worker process exited unexpectedly with SIGKILL",
    "sequence from process 2",
    "sequence from process 3",
  ]);
});
