/** The layout of any stage. The first picture has no wall, no newcomer and no far replica, and loads without this file. */
import { farFit, withHeld } from "./farFit.ts";
import { withFarLinks } from "./farLinks.ts";
import { withOutside } from "./outside.ts";
import type { StageCast } from "./stageCast.ts";
import { type StageLayout, stageLayout } from "./stageLayout.ts";
import type { StageSize } from "./stageSizes.ts";
import { wallBetween } from "./wall.ts";

/** The layout with walls, with far replicas, and with those outside the ring. */
export function wholeLayout(size: StageSize, cast: StageCast): StageLayout {
  return stageLayout(size, cast, { farFit, withHeld, withFarLinks, withOutside, wallBetween });
}
