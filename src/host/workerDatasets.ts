/** Manages the lifetime of datasets in the simulation worker. */
import { assertDefined } from "../base/assert.ts";
import { lazyModule } from "../base/lazyModules.ts";
import {
  getLoadedDataset,
  type LoadedTable,
  registerLoadedTable,
  unloadAllBut,
} from "../data/datasets/loadedDatasets.ts";
import { getSharedProductsDataset } from "../data/datasets/products.ts";
import type { ShopEmbedding, WorkloadConfig } from "../model/protocol/config/config.ts";
import { type DatasetContent, type DatasetName, isImportedDataset } from "../model/protocol/dataset.ts";
import type { PortHost } from "./portHost.ts";

type NamedData = Pick<WorkloadConfig, "dataset" | "embedding">;

/** The first picture shows products, so the other built-in datasets are loaded on demand or when idle. */
const allDatasets = lazyModule(() => import("../data/datasets/dataset.ts"));

/** Loads the code that builds a dataset. After a failure, the next call tries again. */
export async function loadDatasetCode(name: DatasetName): Promise<void> {
  if (name === "products" || isImportedDataset(name)) return;
  await allDatasets.load().catch((cause: unknown) => {
    throw new Error(`The dataset "${name}" could not be loaded. Check your connection and try again.`, { cause });
  });
}

function getDataset(name: DatasetName): DatasetContent {
  if (name === "products") return getSharedProductsDataset();
  if (isImportedDataset(name)) return getLoadedDataset(name);
  return assertDefined(allDatasets.loaded, `the code for the dataset "${name}"`).datasetByName(name);
}

/** Keeps imported vectors in memory for as long as an open or opening run needs them. */
export class WorkerDatasets {
  readonly #host: Pick<PortHost, "adopt">;
  readonly #openingDatasets = new Set<DatasetName>();
  #openData: NamedData | undefined;
  #adoptedDataset: DatasetContent | undefined;

  constructor(host: Pick<PortHost, "adopt">) {
    this.#host = host;
  }

  /** Returns a dataset and makes the host deduplicate received vectors against it. Await {@link loadDatasetCode} first. */
  readonly content = (name: DatasetName, embedding?: ShopEmbedding): DatasetContent => {
    const dataset = getDataset(name);
    const variant = embedding === "meaning" ? (dataset.byMeaning ?? dataset) : dataset;
    if (this.#adoptedDataset !== variant) {
      this.#adoptedDataset = variant;
      this.#host.adopt(variant.items.flatMap(({ drafts }) => drafts.map((draft) => draft.embedding)));
    }
    return dataset;
  };

  /** Keeps the run's data in memory while `open` runs, then unloads whatever is no longer needed. */
  async retainDuring(run: NamedData, table: LoadedTable | undefined, open: () => Promise<boolean>): Promise<boolean> {
    const name = run.dataset;
    if (table !== undefined) registerLoadedTable(table);
    this.#openingDatasets.add(name);
    try {
      const isOpen = await open();
      if (isOpen) this.#openData = run;
      return isOpen;
    } finally {
      this.#openingDatasets.delete(name);
      const neededDatasets =
        this.#openData === undefined ? [...this.#openingDatasets] : [...this.#openingDatasets, this.#openData.dataset];
      unloadAllBut(neededDatasets);
      // A failed or cancelled open may have switched datasets, so switch back to the open run's.
      if (this.#openData !== undefined) this.content(this.#openData.dataset, this.#openData.embedding);
    }
  }
}
