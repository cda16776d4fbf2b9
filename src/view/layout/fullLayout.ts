/**
 * Adds faults, regions, non-voters, distant replicas and the controller to the stage layout. Loaded lazily, as the
 * first frame needs none of them.
 */

import { withCountdowns } from "./countdownPlacement.ts";
import { placeRegionDistances, withDistantLinks } from "./distantLinks.ts";
import { placeFaultBadge } from "./faultBadgePlacement.ts";
import type { StageFit } from "./fitToViewport.ts";
import { withInSyncOutline } from "./inSyncOutline.ts";
import { listNonVoterLinks, withNonVoters } from "./nonVoterPlacement.ts";
import { computePartitionBoundary } from "./partitionBoundary.ts";
import { findAskedReplica, placeClientsForPartition } from "./partitionedClients.ts";
import { placeRegions } from "./regionOutlines.ts";
import { withLossNote } from "./replicaAnnotations.ts";
import { fillReservedPlaces, vacateUnusedPlaces, withAnnouncedSides } from "./reservedPlaces.ts";
import { membersKey, nonVotersKey, type StageInput } from "./stageInput.ts";
import { computeStageLayout, type LazyLayoutSteps, type StageLayout } from "./stageLayout.ts";
import { MIN_DIGIT_WIDTH, type StageSize } from "./stageSizes.ts";
import { fitStretchedRing, withDraggedReplica } from "./stretchedRing.ts";
import { placePartitionLabel } from "./tagPlacement.ts";

const STEPS: LazyLayoutSteps = {
  withFarLinks: withDistantLinks,
  wallBetween: computePartitionBoundary,
  findAskedReplica,
  placePartitionLabel,
  placeRegions,
  placeRegionDistances,
  placeFaultBadge,
};

export function computeFullLayout(size: StageSize, cast: StageInput): StageLayout {
  const members = layOutMembers(size, cast);
  const { inSync, countdowns = [], loser, readsLogs } = cast;
  const layout = inSync === undefined ? members : withInSyncOutline(withCountdowns(members, countdowns), inSync);
  const { sizes } = layout;
  const cellDigits = sizes.cellDigits || (readsLogs === true && sizes.cellWidth >= MIN_DIGIT_WIDTH);
  return withLossNote({ ...layout, sizes: { ...sizes, cellDigits } }, loser);
}

function layOutMembers(size: StageSize, cast: StageInput): StageLayout {
  const filled = fillReservedPlaces(cast);
  const input = filled === undefined ? cast : withAnnouncedSides(cast);
  const fit = filled === undefined ? fitMembers(size, cast) : vacateUnusedPlaces(fitStretchedRing(size, filled), cast);
  const resting = {
    ...fit,
    shops: placeClientsForPartition(size, fit, input),
    links: [...fit.links, ...listNonVoterLinks(fit, input)],
  };
  const layout = computeStageLayout(size, input, withDraggedReplica(size, filled ?? cast, resting), STEPS);
  if (filled === undefined) return layout;
  const outlines = layout.replicas.filter(({ replicaId }) => cast.reserved?.announced.includes(replicaId));
  return { ...layout, outlines, replicas: layout.replicas.filter((replica) => !outlines.includes(replica)) };
}

let lastFit: { readonly key: string; readonly fit: StageFit } | undefined;

/** Places the voters and non-voters. This is the slowest step, and it does not depend on faults or on the leader. */
function fitMembers(size: StageSize, cast: StageInput): StageFit {
  const key = `${membersKey(size, cast)} ${nonVotersKey(cast)}`;
  if (lastFit?.key !== key) lastFit = { key, fit: withNonVoters(size, cast, fitStretchedRing(size, cast)) };
  return lastFit.fit;
}
