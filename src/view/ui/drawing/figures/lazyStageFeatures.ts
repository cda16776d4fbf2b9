/**
 * Stage code for piles and bars, distances, partitions, regions, indexes, the controller and leaderless clusters. Loaded lazily,
 * because the first frame does not need it.
 */

import { replicasToAcknowledge } from "../../../../model/protocol/config/effectiveConfig.ts";
import type { Frame } from "../../../../model/protocol/frame.ts";
import { replicationDelays } from "../../../../model/protocol/network/roundTrips.ts";
import { placeController } from "../../../layout/controller/controllerPlacement.ts";
import { computePartitionBoundary } from "../../../layout/faults/partitionBoundary.ts";
import { withReservedPlaces } from "../../../layout/membership/reservedPlaces.ts";
import { withExtraLatencies } from "../../../layout/network/latencySteps.ts";
import { findProjectorGrowth } from "../../../layout/stage/projectorGrowth.ts";
import type { StageLayout } from "../../../layout/stage/stageLayout.ts";
import { formatLatency } from "../../../store/format.ts";
import { filterVoters, listReplicaIds } from "../../../store/membership/membershipView.ts";
import { createBacklogFigures } from "./backlogFigures.ts";
import { createControllerFigure } from "./controllerFigure.ts";
import { drawMemberMark } from "./controllerMembersFigure.ts";
import { drawIndexRow } from "./indexFigure.ts";
import { createLeaderlessFigure } from "./leaderlessFigure.ts";
import { buildLeaderlessContext, buildLeaderlessViewModel } from "./leaderlessViewModel.ts";
import { createPartitionFigure } from "./partitionFigure.ts";
import { createRegionFigure } from "./regionFigure.ts";
import { findLiveLeader } from "./replicaViewModel.ts";
import { RingTransition } from "./ringTransition.ts";

/** How long a write waits for a replica in another region, such as "70 ms". Undefined if it need not. */
function describeWriteWait(frame: Frame, { links }: StageLayout): string | undefined {
  const leader = links.some(({ regionRoundTrip }) => regionRoundTrip) ? findLiveLeader(frame) : undefined;
  if (leader === undefined) return undefined;
  const { config, replicas } = frame;
  // With a controller, a write waits for the whole in-sync set instead of the nearest replicas.
  const awaitedIds = replicas.find(({ replicaId }) => replicaId === leader)?.status.awaited;
  const delays = replicationDelays(config, leader, awaitedIds ?? listReplicaIds(filterVoters(replicas)));
  const delay = delays[(awaitedIds?.length ?? replicasToAcknowledge(config.cluster)) - 1];
  const shortestTrip = Math.min(...links.flatMap(({ regionRoundTrip }) => regionRoundTrip ?? []));
  return delay !== undefined && delay > shortestTrip / 2 ? formatLatency(delay) : undefined;
}

export const LAZY_STAGE_FEATURES = {
  computePartitionBoundary,
  withExtraLatencies,
  withReservedPlaces,
  placeController,
  findProjectorGrowth,
  RingTransition,
  createBacklogFigures,
  createControllerFigure,
  createPartitionFigure,
  createRegionFigure,
  describeWriteWait,
  drawIndexRow,
  drawMemberMark,
  leaderless: {
    createFigure: createLeaderlessFigure,
    buildContext: buildLeaderlessContext,
    buildViewModel: buildLeaderlessViewModel,
  },
};

export type LazyStageFeatures = typeof LAZY_STAGE_FEATURES;
