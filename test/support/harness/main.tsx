/**
 * A development page that renders the UI from a frame fixture, without a simulation. Run `npm run dev` and open
 * /test/support/harness/?frame=partitionOfFive&theme=dark&play=1. `frame` names a fixture in `frameGallery.ts`, and
 * show=all reveals every control.
 */
import { createRoot } from "react-dom/client";
import { assertDefined } from "../../../src/base/assert.ts";
import { openComparison } from "../../../src/host/compareClient.ts";
import { openTrialPool } from "../../../src/host/drillClient.ts";
import { embeddingService, readFileInWorker } from "../../../src/host/fileReaderClient.ts";
import {
  computeHashInWorker,
  judgePuzzleInWorker,
  measureExercisesInWorker,
  measureShardingInWorker,
  planInWorker,
  planManyInWorker,
} from "../../../src/host/planClient.ts";
import { startFrameLoop } from "../../../src/view/ui/shared/startup/frameLoop.ts";
import { App } from "../../../src/view/ui/shell/App.tsx";
import { connectRun } from "../connectRun.ts";
import { FakeSession } from "../fakeSession.ts";
import * as pictures from "../frameGallery.ts";

const query = new URLSearchParams(location.search);
const named = new Map(Object.entries(pictures.FRAME_FIXTURES));
const picture = named.get(query.get("frame") ?? "") ?? pictures.FRAME_FIXTURES.healthyTrio;
const isPlaying = query.has("play");
const rate = Number(query.get("rate") ?? picture.playbackRate);
const session = new FakeSession({
  frame: { ...picture, isPlaying, playbackRate: rate, actualRate: rate },
  now: () => performance.now(),
});
const services = {
  ...connectRun(session),
  openComparison,
  openTrialPool,
  planScenes: planInWorker,
  measureCapacities: measureShardingInWorker,
  planLessons: planManyInWorker,
  measureExercises: measureExercisesInWorker,
  judgePuzzle: judgePuzzleInWorker,
  computeHashAt: computeHashInWorker,
  readFileInWorker,
  embeddingService,
};
services.store.patchState({ theme: query.get("theme") === "dark" ? "dark" : "light" });
if (query.get("show") === "all") services.store.patchState({ showsProtocolMarks: true, isTimelineOpen: true });
startFrameLoop(services);
createRoot(assertDefined(document.getElementById("root"), "the root element")).render(<App services={services} />);
