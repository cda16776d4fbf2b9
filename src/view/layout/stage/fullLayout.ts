/**
 * Adds faults, regions, non-voters, distant replicas and the controller to the stage layout. Loaded lazily, as the
 * first frame needs none of them.
 */

import { withCountdowns } from "../controller/countdownPlacement.ts";
import { withInSyncOutline } from "../controller/inSyncOutline.ts";
import { placeFaultBadge } from "../faults/faultBadgePlacement.ts";
import { computePartitionBoundary } from "../faults/partitionBoundary.ts";
import { findAskedReplica, placeClientsForPartition } from "../faults/partitionedClients.ts";
import { placePartitionLabel } from "../faults/tagPlacement.ts";
import { listNonVoterLinks, withNonVoters } from "../membership/nonVoterPlacement.ts";
import { fillReservedPlaces, vacateUnusedPlaces, withAnnouncedSides } from "../membership/reservedPlaces.ts";
import { placeRegionDistances, withDistantLinks } from "../network/distantLinks.ts";
import { placeRegions } from "../network/regionBoxes.ts";
import { fitStretchedRing, withDraggedReplica } from "../network/stretchedRing.ts";
import type { StageFit } from "./fitToViewport.ts";
import { withLossNote } from "./replicaAnnotations.ts";
import { withSpareClientLabels } from "./spareClientLabels.ts";
import { membersKey, nonVotersKey, type StageInput } from "./stageInput.ts";
import { computeStageLayout, type LazyLayoutSteps, type StageLayout } from "./stageLayout.ts";
import { MIN_DIGIT_WIDTH, type StageSize } from "./stageSizes.ts";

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
  return withSpareClientLabels(withLossNote({ ...layout, sizes: { ...sizes, cellDigits } }, loser));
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
