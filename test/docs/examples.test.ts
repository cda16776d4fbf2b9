// The examples in the README and the manual work. A `json` block is a complete scenario, and a fragment is `jsonc`.
import { describe, expect, it } from "vitest";
import { isLongSuite } from "../support/cases.ts";
import { checkCommandLine, checkScenarioExample, listCommandLines, runJavaScriptExample } from "./exampleChecks.ts";
import { listExamples, pages } from "./examplesHelpers.ts";
import { listCodeBlocks, readRepositoryFile } from "./markdown.ts";

describe("scenarios and lessons", () => {
  it.each(listExamples(/^json$/))("are valid and run: $name", ({ code }) => {
    expect(() => checkScenarioExample(code)).not.toThrow();
  });

  it("fail with an unknown option, an action that never happens, or a tempting answer that is right", () => {
    const start = '{ "format": "replicascope-scenario", "version": 1, "until": "1s"';
    expect(() => checkScenarioExample(`${start}, "sead": 1 }`)).toThrow("unknown option");
    expect(() => checkScenarioExample(`${start}, "actions": [{ "at": "2s", "do": "heal" }] }`)).toThrow(
      "never happens",
    );
    const lesson = listCodeBlocks(readRepositoryFile("docs/guides/writing-lessons.md"))[0]?.code ?? "";
    expect(() => checkScenarioExample(lesson.replace('"tempting": 1', '"tempting": 2'))).toThrow("scene 2");
  });
});

describe("command lines", () => {
  const commands = pages.flatMap(({ path, text }) =>
    listCommandLines(text).map((words) => [path, words.join(" "), words] as const),
  );

  it.each(commands)("are accepted: %s, %s", async (_path, _line, words) => {
    await expect(checkCommandLine(words)).resolves.toBeUndefined();
  });

  it("are found in code blocks and in prose", () => {
    const page = "Run `npm run -s sim -- two-am`.\n```sh\nnpx replicascope check \\\n  'a b' > out.txt\n```";
    expect(listCommandLines(page)).toEqual([
      ["check", "a b"],
      ["sim", "two-am"],
    ]);
  });

  it.each([
    ["sim two-am --sead 1", "--sead"],
    ["sim three-am", "three-am"],
    ["drill --preset opensearch --set cluster.replicas=99", "replicas"],
    ["drill:real --set cluster.replicas=3", "no real server"],
    ["experiment compare two-am --set cluster.mood=sync", "mood"],
    ["experiment election-downtime --replicas 99", "--replicas"],
    ["check history.jsonl --seconds 0", "--seconds"],
    ["search --file items.csv", "--query-file"],
  ])("fail if they are wrong: %s", async (line, problem) => {
    await expect(checkCommandLine(line.split(" "))).rejects.toThrow(problem);
  });
});

describe("programs", () => {
  it.each(listExamples(/^(js|javascript)$/))("run: $name", async ({ code, scenarioText }) => {
    // Only the long suite runs all of an example's seeds.
    const program = isLongSuite ? code : code.replace(/\{ length: \d+ \}/, "{ length: 2 }");
    await expect(runJavaScriptExample(program, scenarioText)).resolves.toBeUndefined();
  });

  it("fail with a missing export or an invalid scenario", async () => {
    await expect(runJavaScriptExample('import { walk } from "replicascope";', undefined)).rejects.toThrow("walk");
    await expect(runJavaScriptExample('import { run } from "replicascope";\nrun({});', undefined)).rejects.toThrow(
      "format",
    );
  });
});
