/** The ways to arrange a stage, and the worth of each: a share is taken off for all that it gives up. */
import type { Arranged } from "./belongings.ts";
import { CROWD } from "./clientColumns.ts";
import type { StageMembers } from "./stageCast.ts";
import { type Form, SCOPES } from "./stageSizes.ts";

/** Replicas stand on a map of their regions, on a ring, or in a row, where only neighbours have a link that is drawn. */
export type StageShape = "map" | "ring" | "row";

/** Clients stand beside a ring that leaves room for them, wherever they find some, in columns, or are left out. */
export type Seating = "beside" | "between" | "columns" | "none";

export interface StagePlan {
  readonly form: Form;
  readonly shape: StageShape;
  readonly seating: Seating;
  readonly spacing: Arranged["spacing"];
  readonly worth: number;
}

/** Factors for the worth of a plan. A ring in place of a map, for one, has to make everything three times as large. */
const WORTH = {
  tight: 0.85,
  between: 0.8,
  cramped: 0.7,
  row: 0.8,
  noMap: 0.35,
  columns: 0.3,
  noClients: 0.2,
  noClientsOverWindow: 0.7,
};

/** Number of replicas up to which a message can be followed on every link, and no link runs under a card with long words. */
export const FEW = 5;

/** All plans for the members, the best first. */
export function plansFor(members: StageMembers): readonly StagePlan[] {
  const plans = SCOPES[members.scope ?? "all"].forms.flatMap((form) =>
    arrangementsFor(members).flatMap(([shape, seating, share]): readonly StagePlan[] => {
      const plan: StagePlan = { form, shape, seating, spacing: "airy", worth: form.worth * share };
      if (shape === "map") return [plan, { ...plan, spacing: "cramped", worth: plan.worth * WORTH.cramped }];
      if (form.isTerse) return [{ ...plan, spacing: "tight" }];
      return members.ring.length > FEW
        ? [plan, { ...plan, spacing: "tight", worth: plan.worth * WORTH.tight }]
        : [plan];
    }),
  );
  return plans.sort((a, b) => b.worth - a.worth);
}

function arrangementsFor(members: StageMembers): readonly (readonly [StageShape, Seating, worth: number])[] {
  const { ring, clients, regions = [], gaps = [], scope } = members;
  const isOverWindow = scope === "window";
  const inRow = isOverWindow ? ([["row", "none", WORTH.row * WORTH.noClientsOverWindow]] as const) : [];
  const without = ["ring", "none", isOverWindow ? WORTH.noClientsOverWindow : WORTH.noClients] as const;
  if (clients.length >= CROWD) return [["ring", "columns", 1], without, ...inRow];
  const isMapped = gaps.length > 0 && regions.flatMap(({ replicas }) => replicas).length === ring.length;
  if (isOverWindow) return [["ring", "beside", 1], ["ring", "between", WORTH.between], without, ...inRow];
  const share = isMapped ? WORTH.noMap : 1;
  return [
    ...(isMapped ? ([["map", "between", 1]] as const) : []),
    ...(ring.length === 2 ? ([["row", "between", share * WORTH.row]] as const) : []),
    ["ring", "beside", share],
    ["ring", "between", share * WORTH.between],
    ["ring", "columns", share * WORTH.columns],
    ["ring", "none", share * WORTH.noClients],
  ];
}
