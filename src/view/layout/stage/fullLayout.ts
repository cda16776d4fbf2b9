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

const LAZY_STEPS: LazyLayoutSteps = {
  withDistantLinks,
  computePartitionBoundary,
  findAskedReplica,
  placePartitionLabel,
  placeRegions,
  placeRegionDistances,
  placeFaultBadge,
};

export function computeFullLayout(size: StageSize, input: StageInput): StageLayout {
  const members = layOutMembers(size, input);
  const { inSync, countdowns = [], lossReplicaId, showsLogTerms } = input;
  const layout = inSync === undefined ? members : withInSyncOutline(withCountdowns(members, countdowns), inSync);
  const { sizes } = layout;
  const showsCellDigits = sizes.showsCellDigits || (showsLogTerms === true && sizes.cellWidth >= MIN_DIGIT_WIDTH);
  return withSpareClientLabels(withLossNote({ ...layout, sizes: { ...sizes, showsCellDigits } }, lossReplicaId));
}

function layOutMembers(size: StageSize, stageInput: StageInput): StageLayout {
  const filledInput = fillReservedPlaces(stageInput);
  const input = filledInput === undefined ? stageInput : withAnnouncedSides(stageInput);
  const fit =
    filledInput === undefined
      ? fitMembers(size, stageInput)
      : vacateUnusedPlaces(fitStretchedRing(size, filledInput), stageInput);
  const restingFit = {
    ...fit,
    clientPlacements: placeClientsForPartition(size, fit, input),
    links: [...fit.links, ...listNonVoterLinks(fit, input)],
  };
  const layout = computeStageLayout(
    size,
    input,
    withDraggedReplica(size, filledInput ?? stageInput, restingFit),
    LAZY_STEPS,
  );
  if (filledInput === undefined) return layout;
  const announcedReplicas = layout.replicas.filter(({ replicaId }) =>
    stageInput.reservedPlaces?.announcedReplicas.includes(replicaId),
  );
  return {
    ...layout,
    announcedReplicas,
    replicas: layout.replicas.filter((replica) => !announcedReplicas.includes(replica)),
  };
}

let lastFit: { readonly key: string; readonly fit: StageFit } | undefined;

/** Places the voters and non-voters. This is the slowest step, and it does not depend on faults or on the leader. */
function fitMembers(size: StageSize, input: StageInput): StageFit {
  const key = `${membersKey(size, input)} ${nonVotersKey(input)}`;
  if (lastFit?.key !== key) lastFit = { key, fit: withNonVoters(size, input, fitStretchedRing(size, input)) };
  return lastFit.fit;
}
