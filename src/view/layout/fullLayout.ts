/**
 * Adds partitions, non-voters, distant replicas and the controller to the stage layout. Loaded lazily, as the first
 * frame needs none of them.
 */

import { withCountdowns } from "./countdownPlacement.ts";
import { withDistantLinks } from "./distantLinks.ts";
import { withInSyncOutline } from "./inSyncOutline.ts";
import { withNonVoters } from "./nonVoterPlacement.ts";
import { computePartitionBoundary } from "./partitionBoundary.ts";
import { fillReservedPlaces, vacateUnusedPlaces, withAnnouncedSides } from "./reservedPlaces.ts";
import type { StageInput } from "./stageInput.ts";
import { computeStageLayout, type StageLayout } from "./stageLayout.ts";
import type { StageSize } from "./stageSizes.ts";
import { fitStretchedRing, withDraggedReplica } from "./stretchedRing.ts";

export function computeFullLayout(size: StageSize, cast: StageInput): StageLayout {
  const layout = layOutMembers(size, cast);
  const { inSync, countdowns = [] } = cast;
  return inSync === undefined ? layout : withInSyncOutline(withCountdowns(layout, countdowns), inSync);
}

function layOutMembers(size: StageSize, cast: StageInput): StageLayout {
  const filled = fillReservedPlaces(cast);
  if (filled === undefined) return computeStageLayout(size, cast, STEPS);
  const fit = vacateUnusedPlaces(fitStretchedRing(size, filled), cast);
  const layout = computeStageLayout(
    size,
    withAnnouncedSides(cast),
    { ...STEPS, withHeld: (_size, _cast, resting) => withDraggedReplica(size, filled, resting) },
    fit,
  );
  const outlines = layout.replicas.filter(({ replicaId }) => cast.reserved?.announced.includes(replicaId));
  return { ...layout, outlines, replicas: layout.replicas.filter((replica) => !outlines.includes(replica)) };
}

const STEPS = {
  farFit: fitStretchedRing,
  withHeld: withDraggedReplica,
  withFarLinks: withDistantLinks,
  withOutside: withNonVoters,
  wallBetween: computePartitionBoundary,
};
