/**
 * A switch to or from leaderless mode replays the run, and keeps the former run as a branch. This module computes that
 * branch's results, so that they stay on the screen. It needs only the branch's inputs, which links and saved runs have.
 */
import { micros } from "../../base/units.ts";
import type { RunComparison } from "../../model/protocol/comparison.ts";
import { changesClusterType } from "../../model/protocol/convertClusterType.ts";
import type { Branch } from "../store/branch.ts";
import { sumModeCounts } from "../store/modeResults.ts";
import type { ViewState } from "../store/viewStore.ts";
import { notifyOnError } from "./notifyOnError.ts";
import type { AppServices } from "./services.ts";

/** The latest branch with the other type of cluster. The comparison worker does not run shards. */
function findKeptBranch({ branches, config, sharded }: ViewState): Branch | undefined {
  if (config === undefined || sharded !== undefined) return undefined;
  return branches.findLast(
    ({ at, inputs: { config: kept } }) =>
      at > 0 && kept.shards === undefined && changesClusterType(kept.cluster.mode, config.cluster.mode),
  );
}

/** Puts the results of `branch` into the store. Returns a function that cancels the work and removes them. */
function showKeptModes(services: AppServices, { name, inputs, at }: Branch, hasReplayed: boolean): () => void {
  const { store, session, openComparison } = services;
  let comparison: RunComparison | undefined;
  let isCancelled = false;
  const compute = async (): Promise<void> => {
    const open = await session.inputs();
    if (isCancelled) return;
    const runs = [{ name, inputs }, ...(hasReplayed ? [{ name: "Open run", inputs: open.inputs }] : [])];
    comparison = openComparison({ kind: "runs", runs, from: micros(at - 1), to: at });
    try {
      while ((await comparison.advance()).result === undefined) if (isCancelled) return;
      const pictures = await comparison.pictures(at, { playing: false, rate: 1 });
      const [kept = [], replayed = []] = pictures.map((frame) => frame && sumModeCounts([frame]));
      if (!isCancelled)
        store.setState({ keptModes: { at, modes: kept.map((one) => ({ ...one, branch: name })), replayed } });
    } catch (error) {
      // Closing the worker rejects its pending requests.
      if (!isCancelled) throw error;
    } finally {
      comparison.close();
    }
  };
  void notifyOnError(services, compute);
  return () => {
    isCancelled = true;
    comparison?.close();
    store.setState({ keptModes: undefined });
  };
}

/** Keeps `keptModes` up to date. Returns a cleanup function. */
export function watchKeptModes(services: AppServices): () => void {
  let shown: readonly unknown[] = [];
  let cancel: (() => void) | undefined;
  const update = (): void => {
    const state = services.store.getState();
    const branch = findKeptBranch(state);
    // Once the open run has passed the branch's end, a command before that time starts another branch.
    const hasReplayed = branch !== undefined && state.travelled.end >= branch.at;
    const wanted = [branch, state.currentBranch.id, hasReplayed];
    if (wanted.every((part, at) => part === shown[at])) return;
    shown = wanted;
    cancel?.();
    cancel = branch && showKeptModes(services, branch, hasReplayed);
  };
  const unsubscribe = services.store.subscribe(update);
  update();
  return () => {
    unsubscribe();
    cancel?.();
  };
}
