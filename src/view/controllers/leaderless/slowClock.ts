import { formatClock, formatDuration } from "../../../base/formatTime.ts";
import type { ClientId, ReplicaId } from "../../../base/ids.ts";
import { maxTime, micros, seconds, toSeconds, ZERO } from "../../../base/units.ts";
import type { TimedCommand } from "../../../model/protocol/commands.ts";
import { displayName } from "../../names/shownNames.ts";
import { selectReplayableCommands } from "../../store/runInputs.ts";
import { routeCommand } from "../../store/shards/machineCommands.ts";
import { rewriteRun } from "../runLifecycle.ts";
import type { AppServices } from "../services.ts";

/**
 * Sets the clock of `client`'s coordinator back to before the last write of another client. A coordinator's timestamps
 * never decrease, so a clock that jumped back now would not show in them. The run is replayed with an earlier jump.
 */
export async function setClockBack(services: AppServices, client: ClientId, replicaId: ReplicaId): Promise<void> {
  await rewriteRun(services, (inputs, now) => {
    const state = services.store.getState();
    const kept = selectReplayableCommands(inputs, now);
    const rivalWrite = kept.findLast(
      ({ at, command }) =>
        at <= now && command.kind === "write" && command.client !== client && command.draft.id === state.chosenItem,
    );
    const writtenAt = rivalWrite?.at ?? now;
    const skew = seconds(Math.round(toSeconds(micros(now - writtenAt))) + 1);
    const since = maxTime(ZERO, micros(writtenAt - skew));
    const { command: jump } = routeCommand(state, { kind: "clock", replicaId, offset: micros(-skew), drift: 0 });
    const undoesJump = ({ at, command }: TimedCommand): boolean =>
      at <= now && command.kind === "clock" && jump.kind === "clock" && command.replicaId === jump.replicaId;
    const earlier = kept.filter(({ at }) => at <= since);
    const later = kept.filter((timed) => timed.at > since && !undoesJump(timed));
    const name = `${displayName(replicaId)}'s clock ${formatDuration(skew)} behind`;
    return {
      inputs: { ...inputs, commands: [...earlier, { at: since, command: jump }, ...later] },
      name,
      isReplay: true,
      describe: () => `Replayed with ${name} since ${formatClock(since)}.`,
    };
  });
}
