import type { Feature } from "../../../../model/protocol/config/featureTable.ts";
import { selectUnsupportedReason } from "../../../store/featureSupport.ts";
import { useViewState } from "./appContext.ts";

/** Why the open run lacks the feature; undefined if it has the feature. */
export function useUnsupportedReason(feature: Feature | undefined): string | undefined {
  return useViewState((state) => selectUnsupportedReason(state, feature));
}
