/** Worker entry point that computes the map's PCA projection. */
import { computePcaPlane } from "../../../layout/search/pca.ts";
import { serveWorkerTask } from "./workerTask.ts";

serveWorkerTask(({ rows, dimension }) => computePcaPlane(rows, dimension));
