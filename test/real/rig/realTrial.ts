// One run on real servers, with the same phases as a simulated trial: warm-up, fault, repair and settling.
import { writeFileSync } from "node:fs";
import { loadavg } from "node:os";
import { join } from "node:path";
import { monitorEventLoopDelay } from "node:perf_hooks";
import { after, type Micros, millis, seconds, toMillis } from "../../../src/base/units.ts";
import { haveWritesStopped, judgeRequests } from "../../../src/data/drill/judgeRequests.ts";
import { listClientsWithOutage, listWriteStalls } from "../../../src/model/observers/writeStalls.ts";
import { loadAdapter } from "../adapters/realDatabases.ts";
import { connectClients } from "./clients.ts";
import type { RunPlan, RunResult } from "./layout.ts";
import { listOverloadSigns } from "./overload.ts";
import { RealCluster } from "./realCluster.ts";
import { RequestMeter } from "./requestMeter.ts";
import { sleep } from "./waiting.ts";
import { runWorkload } from "./workload.ts";

const POLL_INTERVAL_MS = 250;
/** The longest extra wait for a slow recovery. It is shorter than the drill's, because it passes in real time. */
const MAX_EXTRA_WAIT = seconds(60);
/** How long before the first fault the run checks who leads. */
const LEADER_CHECK_MARGIN_MS = 1_000;

export async function runRealTrial(plan: RunPlan, logFolder: string, onStarted: () => void): Promise<RunResult> {
  const { layout, steps } = plan;
  const adapter = await loadAdapter(layout);
  const cluster = new RealCluster(layout, adapter, logFolder);
  await cluster.start();
  const clients = await connectClients(plan, adapter);
  onStarted();

  const origin = performance.now();
  const now = (): Micros => millis(performance.now() - origin);
  const sleepUntil = (at: number): Promise<void> => sleep(Math.max(0, at - toMillis(now())));
  const waitWhile = async (isBusy: () => boolean, limit: Micros): Promise<void> => {
    for (const end = after(now(), limit); now() < end && isBusy(); ) await sleep(POLL_INTERVAL_MS);
  };
  const meter = new RequestMeter(layout.workload, layout.shards.length);
  const isStopped = (): boolean => haveWritesStopped(meter.soFar(now()), plan);
  const stop = new AbortController();
  const ownDelay = monitorEventLoopDelay();
  ownDelay.enable();
  const workload = runWorkload({ layout, clients, meter, now, stop: stop.signal });

  const faultAt = toMillis(steps[0]?.at ?? plan.settlingTime);
  await sleepUntil(faultAt - LEADER_CHECK_MARGIN_MS);
  const keptLeaders = await cluster.hasPlannedRoles();
  await sleepUntil(faultAt);
  const hadOutageWithoutFault = listClientsWithOutage(meter.soFar(now())).size > 0;
  let neededRepair: boolean | undefined;
  let longestStepDelayMs = 0;
  for (const step of steps) {
    await sleepUntil(toMillis(step.at));
    longestStepDelayMs = Math.max(longestStepDelayMs, toMillis(now()) - toMillis(step.at));
    if (step.at === plan.repairAt) neededRepair ??= isStopped();
    await cluster.apply(step);
  }
  if (steps.length > 0) await sleep(toMillis(plan.settlingTime));
  await waitWhile(() => listWriteStalls(meter.soFar(now())).length > 0, plan.faultLength);
  await waitWhile(isStopped, MAX_EXTRA_WAIT);
  // The clients carry on meanwhile, because a deposed leader may still be taking writes.
  await cluster.awaitFinalRoles();
  await waitWhile(() => listWriteStalls(meter.soFar(now())).length > 0 && !isStopped(), plan.faultLength);

  const end = now();
  ownDelay.disable();
  const [requests, clientFigures] = [structuredClone(meter.soFar(end)), meter.reportClients(end)];
  stop.abort();
  await workload;
  await sleep(toMillis(layout.workload.clientTimeout));
  const readAt = now();
  const stored = await cluster.readStoredKeys();
  const log = meter.requests.map((request) => JSON.stringify({ ...request, isStored: stored.has(request.key) }));
  writeFileSync(join(logFolder, "requests.jsonl"), `${log.join("\n")}\n`);
  const report = { clients: clientFigures, writes: meter.countLosses(stored, readAt) };
  return {
    ...judgeRequests(requests, report, plan, neededRepair === true),
    restarts: cluster.restarts,
    notes: cluster.notes,
    overload: listOverloadSigns({
      hadOutageWithoutFault,
      keptLeaders,
      longestOwnDelayMs: ownDelay.max / 1e6,
      longestStepDelayMs,
    }),
    loadAverage: loadavg()[0] ?? 0,
  };
}
