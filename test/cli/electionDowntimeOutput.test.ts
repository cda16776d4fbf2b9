import { describe, expect, it } from "vitest";
import type { OutputFormat } from "../../src/cli/experimentOptions.ts";
import { formatExperimentResults } from "../../src/cli/experimentResults.ts";
import { electionDowntime } from "../../src/cli/experiments/electionDowntime.ts";
import type { Trial } from "../../src/cli/experiments/experiment.ts";

const TRIALS = [
  { voted: 100, heard: 110, split: 0 },
  { voted: 1_201, heard: 1_211, split: 1 },
];

async function print(trials: readonly Trial[], format: OutputFormat, isTerminal: boolean): Promise<string> {
  const spec = { experiment: electionDowntime.name, subject: undefined, flags: {}, trials: trials.length, seed: 1 };
  return formatExperimentResults(spec, await electionDowntime.open({}, undefined), trials, format, isTerminal).text;
}

describe("the output of election-downtime", () => {
  it("is a labelled table in a terminal", async () => {
    const text = await print(TRIALS, "text", true);
    expect(text).toMatch(/\(ms\) +Mean +p50 +p90 +p99 +p99\.9 +Max\n/);
    expect(text).toMatch(/is elected +650\.5 +100\.0( +1,201\.0){4}\n/);
    expect(text).toMatch(/has heard from it +660\.5 +110\.0( +1,211\.0){4}\n/);
    expect(text).toContain("split vote in 1 of 2 trials (50%).");
    expect(text).not.toMatch(/write|did not recover/);
  });

  it("has a row for writes if there are any, and says when a time is only the trial's limit", async () => {
    const text = await print([{ voted: 100, heard: 110, saved: 600_000, split: 0 }], "text", true);
    expect(text).toMatch(/A new write is acknowledged +600,000\.0/);
    expect(text).toContain("did not recover in 1 of 1 trial (100%).");
  });

  it("lists the fields by name when it is piped", async () => {
    expect(await print(TRIALS, "text", false)).toBe(`150-300 ms
  trials             2
  mean               660.500
  p50                110
  p90                1211
  p99                1211
  p999               1211
  max                1211
  splitVoteRate      0.500
  toMajorityVote     {"mean":650.5,"p50":100,"p90":1201,"p99":1201,"p999":1201,"max":1201}
`);
  });

  it.each(["json", "csv", "markdown"] as const)("does not depend on the terminal with --%s", async (format) => {
    expect(await print(TRIALS, format, true)).toBe(await print(TRIALS, format, false));
  });
});
