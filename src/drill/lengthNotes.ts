/** A cell's notes on the times that the drill chose, wherever the cell's figures may depend on them. */
import { addTime, NEVER, toSeconds, ZERO } from "../base/units.ts";
import { hasLeader } from "../model/protocol/config/clusterTraits.ts";
import type { RunConfig } from "../model/protocol/config/config.ts";
import { restartTimeOf } from "../model/protocol/config/effectiveConfig.ts";
import { electionTimeOf } from "../model/protocol/controller/controllerMembers.ts";
import { countRequiredReplicas } from "../model/protocol/replication/quorumSizes.ts";
import { formatRange } from "./cellResult.ts";
import { chooseAbsenceWithinLag, chooseBothDownTime, chooseQuickRestartTime } from "./drillTiming.ts";
import type { CellResult } from "./drillTypes.ts";

/** `hasCounts` is true if the cell shows a count that grows with the length of the fault. */
export type LengthNotes = (result: CellResult, config: RunConfig, hasCounts: boolean) => readonly string[];

/** A client notices a restart only with its next write, so the measured outage can be slightly shorter. */
const WHOLE_RESTART_SHARE = 0.9;

/** A promotion, or an election among the controller's members, can take as long as a restart without waiting for it. */
function lastsWholeRestart(outage: number, { cluster }: RunConfig): boolean {
  const { controller, replicaCount } = cluster;
  const election = controller?.members === undefined ? ZERO : electionTimeOf(controller);
  const unrelatedDelay =
    countRequiredReplicas(cluster) < replicaCount ? addTime(controller?.promotionTime ?? ZERO, election) : ZERO;
  return outage - toSeconds(unrelatedDelay) >= WHOLE_RESTART_SHARE * toSeconds(restartTimeOf(cluster));
}

function readOutage({ hasOutage, writeOutageSeconds }: CellResult): number {
  return hasOutage ? writeOutageSeconds.max : 0;
}

export const describeFaultLength: LengthNotes = ({ hasOutage, faultSeconds }, { cluster }, hasCounts) =>
  hasCounts || (hasOutage && faultSeconds.max === toSeconds(restartTimeOf(cluster)))
    ? [`Failure lasts ${formatRange(faultSeconds, String)} s`]
    : [];

export const describeRollingRestart: LengthNotes = (result, config, hasCounts) => {
  const restart = toSeconds(restartTimeOf(config.cluster));
  if (lastsWholeRestart(readOutage(result), config)) return [`Writes stop for a whole restart (${restart} s each)`];
  return hasCounts || result.hasOutage || config.cluster.restartTime !== undefined
    ? [`Each restart takes ${restart} s`]
    : [];
};

export const describeQuickRestart: LengthNotes = ({ hasOutage }, config, hasCounts) =>
  hasCounts || hasOutage ? [`It is back after ${toSeconds(chooseQuickRestartTime(config))} s`] : [];

function describeLagLimit({ lostWrites, recovery, worst }: CellResult, config: RunConfig): readonly string[] {
  if (lostWrites.max === 0 || chooseAbsenceWithinLag(config) === NEVER) return [];
  return recovery === worst.recovery
    ? ["A follower past the lag limit cannot take over"]
    : ["The outage is from another run, with the follower past the lag limit"];
}

export const describeBothDown: LengthNotes = (result, config, hasCounts) => {
  const { recovery, worst, faultSeconds } = result;
  const bothDownSeconds = toSeconds(chooseBothDownTime(config));
  if (!hasCounts)
    return recovery === "alone" && Math.round(readOutage(result)) >= bothDownSeconds
      ? [`Both are down for ${bothDownSeconds} s`]
      : [];
  const [firstName, secondName] = hasLeader(config.cluster) ? ["follower", "leader"] : ["first", "second"];
  return [
    `Down: ${firstName} ${toSeconds(worst.absence ?? ZERO)} s, both ${bothDownSeconds} s, ${secondName} ${formatRange(faultSeconds, String)} s`,
    ...describeLagLimit(result, config),
  ];
};
