/** Powers the whole cluster off or on: every replica or machine, and the controller. */
import { listPowerCommands, type PowerState } from "../store/faults/powerCommands.ts";
import { dispatchCommand, getLatestState } from "./dispatchCommand.ts";
import type { AppServices } from "./services.ts";

const NOTICES: Readonly<Record<PowerState, string>> = {
  off: "The cluster lost power.",
  on: "The cluster has power again.",
};

export async function setClusterPower(services: AppServices, power: PowerState): Promise<void> {
  const state = getLatestState(services);
  const [first, ...more] = listPowerCommands(state, power);
  if (first === undefined) return;
  // A playing run would advance between the commands, and the survivors could react.
  await services.session.pause();
  await dispatchCommand(services, first, {
    more,
    name: `Power ${power}`,
    says: NOTICES[power],
    isRouted: true,
    resume: "whenPresenting",
  });
  if (state.playing) await services.session.play();
}
