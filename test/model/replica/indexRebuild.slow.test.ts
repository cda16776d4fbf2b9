// A run with `searchIndex.insertTime` is deterministic.
import { describe, expect, it, onTestFinished } from "vitest";
import { millis, seconds } from "../../../src/base/units.ts";
import { runScenario, runScenarioOverChannels } from "../../../src/cli/headless.ts";
import { compileInputs } from "../../support/compileInputs.ts";
import {
  hashAfterReopening,
  openPausedSession,
  roundTripDocument,
  sessionToRunContent,
} from "../../support/runRoundTrip.ts";
import { read, scenario, WEAK } from "./indexRebuildHelpers.ts";

describe.each([
  ["Raft", { leader: "r1", refreshInterval: "300ms" }, {}],
  ["no leader", { mode: "leaderless", leaderless: { antiEntropyInterval: "200ms" } }, {}],
  ["shards", {}, { shards: { count: 3, machines: 4, healAfter: "500ms" } }],
])("a run with rebuilds and %s", (_, cluster, rest) => {
  const target = (number: number) => ("shards" in rest ? { machine: `m${number}` } : { replica: `r${number}` });
  const actions = [
    { at: "500ms", do: "wipe", ...target(2) },
    { at: "1s", do: "crash", ...target(3), for: "1500ms" },
    { at: "1200ms", do: "pause", ...target(2), for: "200ms" },
    { at: "3s", do: "setSearchIndex", ...WEAK, insertTime: "3ms" },
  ];
  const workload = { writesPerSecond: 10, searchesPerSecond: 30 };
  const options = scenario(actions, { ...cluster, scanTime: "40ms" }, { ...rest, workload, until: "5s" });

  it("has the same hash in one thread, in workers, after seeking and in a saved file", async () => {
    const hash = runScenario(read(options)).report.runHash;
    expect((await runScenarioOverChannels(read(options))).report.runHash).toBe(hash);
    const session = await openPausedSession(compileInputs(options), seconds(0));
    onTestFinished(() => session.close());
    await session.runTo(seconds(5));
    await session.seek(millis(2_700));
    expect((await session.pull()).replicas.some(({ status }) => status.indexRebuild !== undefined)).toBe(true);
    await session.runTo(seconds(5));
    const content = await sessionToRunContent(session);
    expect(content.moment.hash).toBe(hash);
    expect(await hashAfterReopening(roundTripDocument(content))).toBe(hash);
  });
});
