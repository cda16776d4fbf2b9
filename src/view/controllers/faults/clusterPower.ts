/** Powers the whole cluster off or on: every replica or machine, and the controller. */
import { listPowerCommands, type PowerState } from "../../store/faults/powerCommands.ts";
import { dispatchCommand } from "../dispatchCommand.ts";
import { intention } from "../intentions/intention.ts";

const NOTICES: Readonly<Record<PowerState, string>> = {
  off: "The cluster lost power.",
  on: "The cluster has power again.",
};

export const setClusterPower = intention(async (turn, power: PowerState) => {
  const [first, ...extraCommands] = listPowerCommands(turn.store.getState(), power);
  const options = { extraCommands, name: `Power ${power}`, notice: NOTICES[power], namesMachines: true };
  if (first !== undefined) await dispatchCommand(turn, first, options);
});
