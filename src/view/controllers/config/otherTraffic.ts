import { DEFAULT_WORKLOAD } from "../../../model/protocol/config/defaults.ts";
import { hasTraffic, NO_TRAFFIC } from "../../store/traffic.ts";
import { intention } from "../intentions/intention.ts";
import { changeConfig } from "./changeConfig.ts";

/** The rates to resume come from the run's inputs, so they survive a reload. */
export const toggleTraffic = intention(async (turn) => {
  const { inputs, at: now } = await turn.session.inputs();
  const changes = inputs.commands.flatMap(({ at, command }) =>
    command.kind === "setRates" && at <= now ? [command.rates] : [],
  );
  const { writesPerSecond, readsPerSecond, searchesPerSecond } =
    [inputs.config.workload, ...changes].findLast(hasTraffic) ?? DEFAULT_WORKLOAD;
  await changeConfig(turn, ({ workload }) => ({
    kind: "setRates",
    rates: hasTraffic(workload) ? NO_TRAFFIC : { writesPerSecond, readsPerSecond, searchesPerSecond },
  }));
});
