import { assertDefined } from "../../src/base/assert.ts";
import type { RunContent } from "../../src/data/link/runContent.ts";
import type { AppServices } from "../../src/view/controllers/services.ts";
import { interruptRun } from "../../src/view/controllers/timeline/playback.ts";
import { captureRunInTurn } from "../../src/view/ui/shell/share/runContent.ts";

/** Pauses the run and captures it, as the Share dialog does. */
export async function captureRun(page: AppServices): Promise<RunContent> {
  await interruptRun(page);
  return assertDefined(await captureRunInTurn(page), "the captured run");
}
