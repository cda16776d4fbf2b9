// Causes and suggestions on the command line and in the library.
import { expect, it } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { type DrillReport, drill } from "../../src/cli/library.ts";
import { PHASE_WORDING } from "../../src/drill/causeWording.ts";
import { readRepositoryFile } from "../docs/markdown.ts";
import { runCommand } from "../support/commandLine.ts";
import { printDrill } from "../support/drillOutput.ts";

const ASYNC = ["--set", "cluster.mode=async", "--seeds", "1"];

async function runJson(...args: string[]): Promise<DrillReport> {
  return JSON.parse(await printDrill([...args, "--json"]));
}

const failuresOf = ({ clusters }: DrillReport) => assertDefined(clusters[0], "a cluster").failures;

let shared: Promise<DrillReport> | undefined;

/** Starts the command, so that its worker processes are compared with the library and with this thread. */
function runSuggesting(): Promise<DrillReport> {
  shared ??= runCommand("drill", [...ASYNC, "--suggest", "--json"]).then(({ code, out }) => {
    expect(code).toBe(0);
    return JSON.parse(out);
  });
  return shared;
}

it("gives every failure its cause, and phases that add up to the worst run's outage", async () => {
  const failures = failuresOf(await runJson("--preset", "etcd", "--seeds", "2"));
  for (const { id, cause, phases, hasOutage, worst, suggestions } of failures) {
    expect(cause !== null, id).toBe(hasOutage);
    expect(
      phases.reduce((sum, { seconds }) => sum + seconds, 0),
      id,
    ).toBeCloseTo(hasOutage ? worst.writeOutageSeconds : 0, 2);
    expect(suggestions).toBeUndefined();
  }
  expect(failures.find(({ id }) => id === "leader-crash")).toMatchObject({
    cause: expect.stringContaining("(election-timeout)"),
    phases: expect.arrayContaining([{ kind: "election", seconds: expect.any(Number) }]),
    recorded: [expect.stringContaining("etcd 3.4.16")],
  });
});

it("suggests arguments that give the promised figures", async () => {
  const failures = failuresOf(await runSuggesting());
  expect(failures[0]).toMatchObject({ id: "none", cause: null, phases: [], suggestions: [] });
  const isolated = assertDefined(
    failures.find(({ id }) => id === "leader-isolated"),
    "the isolation",
  );
  const {
    title: _,
    replaces: __,
    caveats,
    set,
    gain,
    price,
    ...figures
  } = assertDefined(isolated.suggestions?.[0], "a suggestion");
  expect(caveats).toEqual([]);
  expect([gain[0], price.length > 0]).toEqual(["No writes are lost.", true]);
  const repeated = await runJson("--seeds", "1", ...set.flatMap((one) => ["--set", one]));
  expect(failuresOf(repeated).find(({ id }) => id === "leader-isolated")).toMatchObject(figures);
});

it("gives the same in the library, and refuses an option that is no flag", async () => {
  const scenario = { format: "replicascope-scenario", version: 1, cluster: { mode: "async" } } as const;
  expect(failuresOf(await drill(scenario, { seeds: 1, suggest: true }))).toEqual(failuresOf(await runSuggesting()));
  await expect(drill(scenario, JSON.parse('{ "suggest": "yes" }'))).rejects.toThrow("suggest: must be true or false");
});

it.each([[[]], [["--markdown"]]])("shows the same causes and suggestions as text with %j", async (flags) => {
  const out = await printDrill([...ASYNC, "--suggest", "--details", ...flags]);
  const text = out.replaceAll("\\", "").replace(/\s+/g, " ");
  for (const { cause, suggestions = [] } of failuresOf(await runSuggesting())) {
    expect(text).toContain(cause ?? "");
    for (const { title, set, gain, price } of suggestions)
      for (const part of [title, ...set, ...gain, ...price]) expect(text).toContain(part);
  }
  expect(text).toMatch(/Worst run: .*\d\.\d s for the election/);
});

it("says in every output what another replica takes in an existing Qdrant collection", async () => {
  const args = ["--preset", "qdrant", "--set", "replication_factor=1", "--seeds", "1", "--suggest"];
  const crash = failuresOf(await runJson(...args)).find(({ id }) => id === "leader-crash");
  const advice = crash?.suggestions?.find(({ set }) => set.join().startsWith("replication_factor="));
  const { text, source } = assertDefined(advice?.caveats[0], "a caveat");
  expect(text).toMatch(/creates no copies of an existing collection.*replicate_shard/);
  expect((await printDrill(args)).replace(/\s+/g, " ")).toContain(`Caveat: ${text} ${source} `);
  expect(await printDrill([...args, "--markdown"])).toContain(
    `  - Caveat: ${text.replaceAll("_", "\\_")} [Source](${source})\n`,
  );
});

it("documents every kind of phase", () => {
  const page = readRepositoryFile("docs/reference/report.md");
  expect(Object.keys(PHASE_WORDING).filter((kind) => !page.includes(`\`${kind}\``))).toEqual([]);
});
