// One scenario is one run: on the command line, in the page, over channels, as a file, in a link. A person's acts are part of it.
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { replicaId } from "../../src/base/ids.ts";
import { micros, millis } from "../../src/base/units.ts";
import { carriesExactly } from "../../src/data/link/document.ts";
import { contentFromLink, contentToShare } from "../../src/data/link/handing.ts";
import { runScenario, runScenarioOverChannels } from "../../src/lab/headless.ts";
import type { Command } from "../../src/model/protocol/commands.ts";
import type { RunInputs } from "../../src/model/protocol/session.ts";
import { fileText, runInFile } from "../../src/view/ui/share/files.ts";
import { anyScenario } from "../support/anyScenario.ts";
import { cases, everyCase } from "../support/cases.ts";
import { readScenario } from "../support/scenarioText.ts";
import { contentOf, hashOf, opened, readBack } from "../support/sharedRun.ts";

const END = micros(2_000_500);

function scenarioIn(text: string) {
  const read = readScenario(text);
  if (!read.ok) throw new Error(read.problem);
  return read.value;
}

function hashOnCommandLine(text: string): string {
  return runScenario(scenarioIn(text)).report.runHash;
}

/** The run that the page opens for the text of a file. */
function inPage(text: string) {
  const lesson = runInFile(text, "any.json");
  if ("problem" in lesson) throw new Error(lesson.problem);
  return lesson;
}

/** What a person does in any run, to a replica or to one copy of the second shard; or nothing. */
const deeds: readonly (Command | undefined)[] = [
  undefined,
  { kind: "refuseWrites", replicaId: replicaId(2) },
  { kind: "corrupt", replicaId: replicaId(1) },
  { kind: "acceptWrites", replicaId: replicaId(2) },
];

const shardOf = ({ config }: RunInputs) => (config.shards === undefined ? undefined : 1);

const worlds = [
  { about: "replicas with a leader", hasShards: false, hasLeader: true },
  { about: "replicas without a leader", hasShards: false, hasLeader: false },
  { about: "shards with leaders", hasShards: true, hasLeader: true },
  ...(everyCase ? [{ about: "shards without leaders", hasShards: true, hasLeader: false }] : []),
];

describe.each(worlds)("any scenario of $about", (world) => {
  it("has one hash on the command line, in the page, over channels, in its file and in its link", async () => {
    const run = fc.asyncProperty(anyScenario(world), fc.constantFrom(...deeds), async (file, deed) => {
      const text = JSON.stringify(file);
      const hash = hashOnCommandLine(text);
      expect((await runScenarioOverChannels(scenarioIn(text))).report.runHash).toBe(hash);

      const { inputs, at } = inPage(text);
      const session = await opened(inputs, at);
      await session.runTo(END);
      const whole = await contentOf(session);
      expect(whole.place.hash).toBe(hash);

      if (deed !== undefined) {
        await session.seek(millis(1_000));
        await session.command(deed, shardOf(inputs));
        await session.runTo(END);
      }
      const content = await contentOf(session);
      session.close();
      expect(carriesExactly(content)).toBe(true);
      expect(await hashOf(readBack(content))).toBe(content.place.hash);
      const shared = contentToShare(content);
      expect(await hashOf(contentFromLink(readBack(shared)))).toBe(content.place.hash);
      expect(hashOnCommandLine(fileText(shared, "A run"))).toBe(content.place.hash);
    });
    await fc.assert(run, { numRuns: cases(8, 1), endOnFailure: true });
  });
});
