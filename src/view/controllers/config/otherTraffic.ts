import { DEFAULT_WORKLOAD } from "../../../model/protocol/config/defaults.ts";
import { hasTraffic, NO_TRAFFIC } from "../../store/traffic.ts";
import { changeConfig } from "../dispatchCommand.ts";
import type { AppServices } from "../services.ts";

/** The rates to resume come from the run's inputs, so they survive a reload. */
export async function toggleTraffic(services: AppServices): Promise<void> {
  const { inputs, at: now } = await services.session.inputs();
  const changes = inputs.commands.flatMap(({ at, command }) =>
    command.kind === "setRates" && at <= now ? [command.rates] : [],
  );
  const { writesPerSecond, readsPerSecond, searchesPerSecond } =
    [inputs.config.workload, ...changes].findLast(hasTraffic) ?? DEFAULT_WORKLOAD;
  await changeConfig(services, ({ workload }) => ({
    kind: "setRates",
    rates: hasTraffic(workload) ? NO_TRAFFIC : { writesPerSecond, readsPerSecond, searchesPerSecond },
  }));
}
