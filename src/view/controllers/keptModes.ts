/**
 * A switch to or from leaderless mode replays the run, and keeps the former run as a branch. This module computes that
 * branch's results, so that they stay on the screen. It needs only the branch's inputs, which links and saved runs have.
 */
import { micros } from "../../base/units.ts";
import type { RunComparison } from "../../model/protocol/comparison.ts";
import { changesClusterType } from "../../model/protocol/convertClusterType.ts";
import type { Frame } from "../../model/protocol/frame.ts";
import type { Branch } from "../store/branch.ts";
import { sumModeCounts } from "../store/modeResults.ts";
import type { ViewState } from "../store/viewStore.ts";
import { notifyOnError } from "./notifyOnError.ts";
import type { AppServices } from "./services.ts";

/** The latest branch with the other type of cluster. The comparison worker does not run shards. */
export function findKeptBranch({ branches, config, sharded }: ViewState): Branch | undefined {
  if (config === undefined || sharded !== undefined) return undefined;
  return branches.findLast(
    ({ at, inputs: { config: kept } }) =>
      at > 0 && kept.shards === undefined && changesClusterType(kept.cluster.mode, config.cluster.mode),
  );
}

/** Puts the results of `branch` into the store. Returns a function that cancels the work and removes them. */
export function showKeptModes(services: AppServices, { name, inputs, at }: Branch): () => void {
  const { store, openComparison } = services;
  let comparison: RunComparison | undefined;
  let isCancelled = false;
  const replay = async (): Promise<Frame | undefined> => {
    comparison = openComparison({ kind: "runs", runs: [{ name, inputs }], from: micros(at - 1), to: at });
    try {
      while ((await comparison.advance()).result === undefined) if (isCancelled) return undefined;
      return (await comparison.pictures(at, { playing: false, rate: 1 }))[0];
    } catch (error) {
      // Closing the worker rejects its pending requests.
      if (isCancelled) return undefined;
      throw error;
    } finally {
      comparison.close();
    }
  };
  void notifyOnError(services, replay).then((frame) => {
    if (frame === undefined || isCancelled) return;
    store.setState({ keptModes: { at, modes: sumModeCounts([frame]).map((one) => ({ ...one, branch: name })) } });
  });
  return () => {
    isCancelled = true;
    comparison?.close();
    store.setState({ keptModes: undefined });
  };
}
