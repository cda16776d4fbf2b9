/** Powers the whole cluster off or on: every replica or machine, and the controller. */
import { listPowerCommands, type PowerState } from "../../store/faults/powerCommands.ts";
import { getLatestState } from "../dispatchCommand.ts";
import { dispatchTogether } from "../dispatchTogether.ts";
import type { AppServices } from "../services.ts";

const NOTICES: Readonly<Record<PowerState, string>> = {
  off: "The cluster lost power.",
  on: "The cluster has power again.",
};

export async function setClusterPower(services: AppServices, power: PowerState): Promise<void> {
  await dispatchTogether(services, listPowerCommands(getLatestState(services), power), {
    name: `Power ${power}`,
    notice: NOTICES[power],
    namesMachines: true,
    resume: "whenPresenting",
  });
}
