// A search's text survives files and links, and does not affect the run hash.
import { beforeAll, describe, expect, it } from "vitest";
import { clientId } from "../../../src/base/ids.ts";
import { seconds } from "../../../src/base/units.ts";
import { datasetByName } from "../../../src/data/datasets/dataset.ts";
import { embedQuery } from "../../../src/data/datasets/embedQuery.ts";
import { linkFragment, readLink } from "../../../src/data/link/link.ts";
import { inputsDigest, runToScenario } from "../../../src/data/scenarios/exportScenario.ts";
import { loadWordTable } from "../../../src/data/wordVectors/wordTable.ts";
import { InlineRun } from "../../../src/model/cluster/inlineRun.ts";
import { MAX_SEARCH_TEXT_LENGTH, searchTextField } from "../../../src/model/protocol/commands.ts";
import type { RunConfig } from "../../../src/model/protocol/config/config.ts";
import { defaultRun, firstPageRun } from "../../../src/model/protocol/config/defaults.ts";
import type { RunInputs } from "../../../src/model/protocol/session.ts";
import { ShardedRun } from "../../../src/model/shards/shardedRun.ts";
import { readScenario } from "../../support/scenarioText.ts";
import { shardedTestConfig } from "../../support/shardedClusters.ts";

beforeAll(loadWordTable);

/** A run in which a client searches for `text`. Without `hasWords` the command has no text, as in older links. */
function searching(config: RunConfig, text: string, hasWords = true): RunInputs {
  const embedded = embedQuery("products", text, config.workload.embedding);
  if (!embedded.ok) throw new Error(embedded.message);
  const command = {
    kind: "search",
    client: clientId(1),
    values: embedded.vector,
    k: 5,
    ...(hasWords ? { text } : {}),
  } as const;
  return { config, commands: [{ at: seconds(1), command }] };
}

function linkOf(inputs: RunInputs): string {
  const moment = { at: seconds(2), eventCount: undefined, hash: undefined };
  const unset = { lesson: undefined, panel: undefined, view: undefined, branch: undefined };
  return linkFragment({ inputs, moment, speed: 1, isPlaying: false, branches: [], ...unset });
}

describe("search text", () => {
  it.each([
    { by: "letters", config: defaultRun(1), text: "warm hat", hasVector: false },
    { by: "letters that are not Latin", config: defaultRun(1), text: "毛布 <b>hat</b>", hasVector: true },
    { by: "meaning", config: firstPageRun(1), text: "warm hat", hasVector: true },
  ])("round-trips when embedded by $by, storing a vector only if needed", ({ config, text, hasVector }) => {
    const inputs = searching(config, text);
    const read = readLink(linkOf(inputs));
    expect(read).toMatchObject({ content: { inputs: { commands: inputs.commands } } });
    const [action = {}] = runToScenario(inputs, { at: seconds(2), speed: 1 }).actions ?? [];
    expect("vector" in action).toBe(hasVector);
  });

  it("makes a link shorter than storing the lexical vector does", () => {
    const link = (hasWords: boolean) => linkOf(searching(defaultRun(1), "waterproof trail shoe", hasWords));
    expect(link(true).length).toBeLessThan(link(false).length);
  });

  it.each([
    { of: "a cluster", begin: () => new InlineRun(defaultRun(1), datasetByName("products")) },
    { of: "a sharded cluster", begin: () => new ShardedRun(shardedTestConfig(1), datasetByName("products")) },
  ])("does not change the run hash of $of", ({ begin }) => {
    const [named, bare] = [true, false].map((hasWords) => {
      const run = begin();
      const inputs = searching(defaultRun(1), "warm hat", hasWords);
      for (const timed of inputs.commands) run.applyCommand(timed);
      run.runUntil(seconds(1));
      return [run.hash(), inputsDigest(inputs)];
    });
    expect(named).toEqual(bare);
  });

  it("is embedded but not stored if it is too long", () => {
    const text = "hat ".repeat(MAX_SEARCH_TEXT_LENGTH);
    const actions = [{ at: "1s", do: "search", text }];
    const read = readScenario(JSON.stringify({ format: "replicascope-scenario", version: 1, actions, until: "2s" }));
    if (!read.ok) throw new Error(read.problem);
    expect(read.value.commands).toEqual(searching(read.value.config, text, false).commands);
    expect(searchTextField(" hat ")).toEqual({ text: "hat" });
  });
});
