/** Reports the download sizes of a build beside their budgets. */
import { DOWNLOAD_BUDGETS_KB, measureDownloadKb } from "../support/downloadSizes.ts";
import { type BenchmarkResult, calibrate } from "./measure.ts";

const DOWNLOADS = [
  ["firstDownload", "first download, gzip, without fonts"],
  ["controls", "download before the controls respond, gzip, without fonts"],
  ["fonts", "fonts"],
  ["phonePage", "the phones' page, gzip"],
  ["phoneWorker", "the phones' worker, gzip"],
] as const;

/** Measures the files that `npm run build` has written. */
export async function benchmarkDownloads(): Promise<readonly BenchmarkResult[]> {
  const calibration = [calibrate()];
  return DOWNLOADS.map(([download, what]) => ({
    what,
    unit: "kB",
    target: `<= ${DOWNLOAD_BUDGETS_KB[download]}`,
    runs: [measureDownloadKb("dist", download)],
    calibration,
  }));
}
