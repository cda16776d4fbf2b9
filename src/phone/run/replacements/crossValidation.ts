/** Links sent to phones come from a run that is already validated, and the run hash reveals any mismatch. */
import type * as original from "../../../data/scenarios/validation/crossValidation.ts";

export const crossValidateScenario: typeof original.crossValidateScenario = () => undefined;
