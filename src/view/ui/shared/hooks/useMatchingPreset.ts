/** Finds the database preset on which the run's current settings are based. */
import { useEffect, useMemo, useState } from "react";
import { lazyModule } from "../../../../base/lazyModules.ts";
import type { Preset } from "../../../../data/databases/presets.ts";
import { hasController, hasLeader } from "../../../../model/protocol/config/clusterTraits.ts";
import { retryWithBackoff } from "../browser/retry.ts";
import { useViewState } from "./appContext.ts";

const presetConfig = lazyModule(() => import("../../../../data/scenarios/databases/presetConfig.ts"));

/** Undefined if no preset matches, and until the presets have loaded. */
export function useMatchingPreset(): Preset | undefined {
  const cluster = useViewState((state) => state.config?.cluster);
  const [loaded, setLoaded] = useState(presetConfig.loaded);
  // Every preset meets this condition, and the first screen does not, so it needs no download.
  const mayMatch =
    cluster !== undefined && (hasController(cluster) || !hasLeader(cluster) || cluster.rules.checkQuorum);
  useEffect(() => {
    if (!mayMatch) return undefined;
    let isMounted = true;
    // Loading is retried, so it fails only when the result is no longer wanted.
    retryWithBackoff(presetConfig.load, { isStillNeeded: () => isMounted }).then(
      (module) => isMounted && setLoaded(module),
      () => undefined,
    );
    return () => {
      isMounted = false;
    };
  }, [mayMatch]);
  return useMemo(() => (mayMatch ? loaded?.findMatchingPreset({ cluster }) : undefined), [mayMatch, loaded, cluster]);
}
