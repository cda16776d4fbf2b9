/** A phone shows no warnings about the lecturer's scenario. */
import type * as original from "../../../data/scenarios/validation/warnings.ts";

export const scenarioWarnings: typeof original.scenarioWarnings = () => [];
