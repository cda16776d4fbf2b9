/** Replaces `modelLoader.ts` in the single-file build, which has neither the model nor its runtime. */
import type * as original from "./modelLoader.ts";

const PROBLEM = "The single-file version cannot load the model: use the hosted or the installed version.";

export const findModelProblem: typeof original.findModelProblem = () => Promise.resolve(PROBLEM);
export const loadMiniLm: typeof original.loadMiniLm = () => Promise.reject(new Error(PROBLEM));
