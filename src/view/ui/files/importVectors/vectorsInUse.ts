/** Keeps loaded vectors in memory as long as some run on the page, or one to undo or redo, needs them. */

import { type LoadedTable, registerLoadedTable, unloadAllBut } from "../../../../data/datasets/loadedDatasets.ts";
import type { DatasetName } from "../../../../model/protocol/dataset.ts";
import type { SavedRun } from "../../../store/timeline/undoState.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";

/** Real time in milliseconds before unused vectors are removed, so that undo can record the run that needs them. */
export const UNLOAD_DELAY_MS = 5_000;

interface VectorsInUse {
  readonly openingDatasets: Set<DatasetName>;
  readonly scheduleUnload: () => void;
}

const usageByPage = new WeakMap<AppServices["store"], VectorsInUse>();

function datasetsOf({ inputs, siblings = [] }: SavedRun): readonly DatasetName[] {
  return [inputs, ...siblings.map((branch) => branch.inputs)].map(({ config }) => config.workload.dataset);
}

function listNeededDatasets({ config, branches, undoRuns, redoRuns }: ViewState): readonly DatasetName[] {
  const openDatasets = config === undefined ? [] : [config.workload.dataset];
  const branchDatasets = branches.map(({ inputs }) => inputs.config.workload.dataset);
  return [...openDatasets, ...branchDatasets, ...[...undoRuns, ...redoRuns].flatMap(datasetsOf)];
}

/** Removes unused vectors from memory. The session knows the open run before the first frame arrives. */
async function unloadUnused({ session, store }: AppServices, openingDatasets: Iterable<DatasetName>): Promise<void> {
  const openRun = await session.inputs().catch(() => undefined);
  if (openRun === undefined) return;
  unloadAllBut([openRun.inputs.config.workload.dataset, ...listNeededDatasets(store.getState()), ...openingDatasets]);
}

function trackUsage(services: AppServices): VectorsInUse {
  const openingDatasets = new Set<DatasetName>();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const scheduleUnload = () => {
    clearTimeout(timer);
    timer = setTimeout(() => void unloadUnused(services, openingDatasets), UNLOAD_DELAY_MS);
  };
  services.store.subscribe((current, previous) => {
    const isSame =
      current.config === previous.config &&
      current.branches === previous.branches &&
      current.undoRuns === previous.undoRuns &&
      current.redoRuns === previous.redoRuns;
    if (!isSame) scheduleUnload();
  });
  const usage = { openingDatasets, scheduleUnload };
  usageByPage.set(services.store, usage);
  return usage;
}

/** Keeps loaded vectors in memory while `open` opens a run with them, and then as long as some run needs them. */
export async function withVectors(services: AppServices, table: LoadedTable, open: () => Promise<void>): Promise<void> {
  const { openingDatasets, scheduleUnload } = usageByPage.get(services.store) ?? trackUsage(services);
  registerLoadedTable(table);
  openingDatasets.add(table.data);
  try {
    await open();
  } finally {
    openingDatasets.delete(table.data);
    scheduleUnload();
  }
}
