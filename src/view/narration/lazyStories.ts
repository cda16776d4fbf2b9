/** Stories that load on demand. The frame loop imports this file before the first picture, so it imports no narration. */
import { lazyModule } from "../../base/lazyModules.ts";

export const controllerStories = lazyModule(() => import("./controller/controllerBased.ts"));
export const regionStories = lazyModule(() => import("./faults/regionLossStory.ts"));
