/** Handles errors in actions that a person started: a notice over the stage shows the error, and nothing is thrown. */

import { errorWords } from "../../base/wording.ts";
import type { AppServices } from "./services.ts";

/** Runs `work` and returns its result. After a failure it returns undefined, and a notice shows the reason. */
export async function attempt<Result>(
  { store }: Pick<AppServices, "store">,
  work: () => Result | Promise<Result>,
): Promise<Result | undefined> {
  try {
    return await work();
  } catch (error) {
    store.getState().notify(`That was not done: ${errorWords(error)}`);
    return undefined;
  }
}
