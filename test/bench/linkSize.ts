/** Measures the URL length of a shared three-minute lesson. */
import { seconds } from "../../src/base/units.ts";
import { linkFragment } from "../../src/data/link/link.ts";
import { lessonRun } from "../support/lessonRun.ts";
import { type BenchmarkResult, calibrate } from "./measure.ts";

export async function benchmarkLinkSize(): Promise<readonly BenchmarkResult[]> {
  const fragment = linkFragment({
    inputs: lessonRun(),
    moment: { at: seconds(180), eventCount: 91_234, hash: "7f3ac21e00d1b52a" },
    speed: 0.05,
    isPlaying: false,
    lesson: undefined,
    panel: "search",
    view: undefined,
    branch: undefined,
    branches: [],
  });
  const address = `https://example.org/replicascope/#${fragment}`;
  return [
    {
      what: "a lesson of three minutes, twenty actions, as a link",
      unit: "bytes",
      target: "<= 2,048",
      runs: [address.length],
      calibration: [calibrate()],
    },
  ];
}
