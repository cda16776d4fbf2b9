/** Lists the candidate stage layouts. Each has a score that drops with every compromise it makes. */

import { CLIENT_COLUMNS_THRESHOLD } from "./clientColumns.ts";
import type { StageArrangement } from "./labelPlacement.ts";
import type { StageMembers } from "./stageInput.ts";
import { type DisplayVariant, hasBacklogSpace, SMALL_TEXT_SIZE, STAGE_SCOPES } from "./stageSizes.ts";

/** How replicas are arranged. Only a pair of replicas can stand in a row. */
export type StageShape = "map" | "ring" | "row";

/** Where clients go: in reserved space beside the ring, in any free gap, in side columns, or nowhere. */
export type ClientArrangement = "beside" | "between" | "columns" | "none";

export interface LayoutCandidate {
  readonly variant: DisplayVariant;
  readonly shape: StageShape;
  readonly clientArrangement: ClientArrangement;
  readonly spacing: StageArrangement["spacing"];
  readonly score: number;
}

/** Score multipliers. For example, a ring beats a region map only if it can be drawn about three times as large. */
const PENALTY_FACTORS = {
  tight: 0.85,
  /** A lagging replica's card has no line left for its role. */
  noRole: 0.85,
  between: 0.8,
  cramped: 0.7,
  row: 0.8,
  noMap: 0.35,
  columns: 0.3,
  noClients: 0.2,
  /** A followed write begins and ends at a client. */
  noFollowedClients: 0.02,
};

/** Up to this many replicas, every link is long enough to follow a message and none runs under a large card. */
export const SMALL_CLUSTER_SIZE = 5;

/** Returns the candidates, highest score first. */
export function listLayoutCandidates(members: StageMembers): readonly LayoutCandidate[] {
  const isLarge = members.ring.length > SMALL_CLUSTER_SIZE;
  // In a large cluster, taller cards would leave too little space for the replicas.
  const forms = (members.variants ?? STAGE_SCOPES[members.scope ?? "all"].variants)
    .filter((variant) => !(isLarge && hasBacklogSpace(variant)))
    // Fewer replicas leave space for cards of the usual width.
    .filter((variant) => !variant.isNarrow || members.ring.length === SMALL_CLUSTER_SIZE);
  const plans = forms.flatMap((variant) =>
    arrangementsFor(members).flatMap(([shape, clientArrangement, penalty]): readonly LayoutCandidate[] => {
      const rolePenaltyFactor = hasBacklogSpace(variant) ? 1 : PENALTY_FACTORS.noRole;
      const candidate: LayoutCandidate = {
        variant,
        shape,
        clientArrangement,
        spacing: "airy",
        score: variant.score * penalty * rolePenaltyFactor,
      };
      if (shape === "map")
        return [candidate, { ...candidate, spacing: "cramped", score: candidate.score * PENALTY_FACTORS.cramped }];
      if (variant.isTerse || variant.isNarrow) return [{ ...candidate, spacing: "tight" }];
      return isLarge || (variant.detail === "plain" && variant.textSize === SMALL_TEXT_SIZE)
        ? [candidate, { ...candidate, spacing: "tight", score: candidate.score * PENALTY_FACTORS.tight }]
        : [candidate];
    }),
  );
  return plans.sort((a, b) => b.score - a.score);
}

function arrangementsFor(members: StageMembers): readonly (readonly [StageShape, ClientArrangement, worth: number])[] {
  const { ring, clients, regions = [], regionRoundTrips = [] } = members;
  if (clients.length >= CLIENT_COLUMNS_THRESHOLD)
    return [
      ["ring", "columns", 1],
      ["ring", "none", PENALTY_FACTORS.noClients],
    ];
  const canDrawAsMap =
    regionRoundTrips.length > 0 && regions.flatMap(({ replicas }) => replicas).length === ring.length;
  const penalty = canDrawAsMap ? PENALTY_FACTORS.noMap : 1;
  return [
    ...(canDrawAsMap ? ([["map", "between", 1]] as const) : []),
    ...(ring.length === 2 && !members.controller ? ([["row", "between", penalty * PENALTY_FACTORS.row]] as const) : []),
    ["ring", "beside", penalty],
    ["ring", "between", penalty * PENALTY_FACTORS.between],
    ["ring", "columns", penalty * PENALTY_FACTORS.columns],
    ["ring", "none", penalty * (members.variants ? PENALTY_FACTORS.noFollowedClients : PENALTY_FACTORS.noClients)],
  ];
}
