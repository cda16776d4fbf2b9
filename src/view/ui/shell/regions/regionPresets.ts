import { createRegionDraft, type RegionDraft } from "./regionDraft.ts";

export interface RegionPreset {
  readonly name: string;
  readonly draft: RegionDraft;
  /** True if the cluster menu offers it too. */
  readonly isFeatured?: true;
}

export const REGION_PRESETS: readonly RegionPreset[] = [
  { name: "One region", draft: createRegionDraft(["Virginia", 3]) },
  { name: "Two regions", draft: createRegionDraft(["Virginia", 2], ["Ireland", 1]) },
  { name: "Two regions, 3 + 2", draft: createRegionDraft(["Virginia", 3], ["Ireland", 2]), isFeatured: true },
  {
    name: "Three regions",
    draft: createRegionDraft(["Virginia", 1], ["Ireland", 1], ["Singapore", 1]),
    isFeatured: true,
  },
  { name: "Three regions, five replicas", draft: createRegionDraft(["Virginia", 2], ["Ireland", 2], ["Singapore", 1]) },
  { name: "No regions", draft: createRegionDraft() },
];
