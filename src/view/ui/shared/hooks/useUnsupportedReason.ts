import type { Feature } from "../../../../model/protocol/config/featureTable.ts";
import { selectUnsupportedReason } from "../../../store/featureSupport.ts";
import { useView } from "./appContext.ts";

/** Why the open run lacks the feature; undefined if it has the feature. */
export function useUnsupportedReason(feature: Feature | undefined): string | undefined {
  return useView((state) => selectUnsupportedReason(state, feature));
}
