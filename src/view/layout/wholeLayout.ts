/** The layout of any stage. The first picture has no wall and no newcomer, and loads without this file. */
import { withOutside } from "./outside.ts";
import type { StageCast } from "./stageCast.ts";
import { type StageLayout, stageLayout } from "./stageLayout.ts";
import type { StageSize } from "./stageSizes.ts";
import { wallBetween } from "./wall.ts";

/** The layout with walls, and with the replicas outside the ring. */
export function wholeLayout(size: StageSize, cast: StageCast): StageLayout {
  return stageLayout(size, cast, { withOutside, wallBetween });
}
