/** Starts a new run with imported texts or vectors. */

import type { LoadedTable } from "../../../../data/datasets/loadedDatasets.ts";
import { createPausedRunContent } from "../../../../data/link/runContent.ts";
import { findTextEmbedder } from "../../../../model/protocol/dataset.ts";
import { intention } from "../../../controllers/intentions/intention.ts";
import { replaceRun } from "../../../controllers/runLifecycle.ts";
import { configForNewRun } from "../../../store/membership/membershipView.ts";
import { createPatchedRun, INITIAL_PLAYHEAD_TIME } from "../../../store/runInputs.ts";
import { withTrafficFor } from "../../../store/traffic.ts";
import { withVectors } from "../../files/importVectors/vectorsInUse.ts";
import { isEmbedded } from "../../shared/browser/embedUrl.ts";
import { getRunSaver } from "./runSaver.ts";

/** The open dialog closes only when the run is stored, so that a reload has it from then on. */
export const startImportedRun = intention(async (turn, table: LoadedTable, replicaCount: number, warning?: string) => {
  const state = turn.store.getState();
  const config = configForNewRun(state);
  if (config === undefined) return;
  const { data } = table;
  const inputs = createPatchedRun(withTrafficFor(config, data), { dataset: data, replicaCount });
  const content = createPausedRunContent(inputs, INITIAL_PLAYHEAD_TIME, state.playbackRate);
  // A frame has no autosave. If this browser forbids storage, the page has already said so.
  const saver = isEmbedded() ? undefined : await getRunSaver(turn).catch(() => undefined);
  await saver?.saveOtherRun({ ...content, isPlaying: state.isPlaying });
  state.closeDialog();
  const run = state.sharded === undefined ? "a run" : "an unsharded run";
  const notice = `Started ${run} with ${data.file}. Your previous run is kept.`;
  await withVectors(turn, table, async () => {
    if (!(await replaceRun(turn, { inputs, at: INITIAL_PLAYHEAD_TIME }, notice))) return;
    // This message stays until it is dismissed, because the user may have left during the embedding.
    if (warning !== undefined) state.notifyUntilDismissed(warning);
    if (findTextEmbedder(data) === undefined) return;
    state.showSearch();
    state.focusSearchField();
  });
});
