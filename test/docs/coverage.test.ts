// The hand-written pages have a table row for every option, action, measure and report field, and list every lesson.
import { describe, expect, it } from "vitest";
import { run } from "../../src/cli/library.ts";
import { lessonNames } from "../../src/data/lessons/catalog.ts";
import { puzzleNames } from "../../src/data/puzzles/puzzles.ts";
import { buildJsonSchema } from "../../src/data/scenarios/schema.ts";
import { listCodeSpans, readRepositoryFile, removeCodeBlocks } from "./markdown.ts";

/** The names that belong to one object, such as the options of `cluster`. */
interface NameGroup {
  readonly path: string;
  readonly names: readonly string[];
}

function listEntries(value: unknown): readonly (readonly [string, unknown])[] {
  return typeof value === "object" && value !== null ? Object.entries(value) : [];
}

function getField(value: unknown, name: string): unknown {
  return listEntries(value).find(([key]) => key === name)?.[1];
}

/** A group for each object in a JSON Schema. A measure's or question's group includes its own name. */
function listSchemaGroups(schema: unknown, path: string): readonly NameGroup[] {
  const properties = listEntries(getField(schema, "properties"));
  const nested = listEntries(schema).flatMap(([key, value]) =>
    key === "properties" ? [] : listSchemaGroups(value, path),
  );
  if (properties.length === 0) return nested;
  const tags = properties.flatMap(([name, value]) => {
    const tag = getField(value, "const");
    return ["do", "of", "kind"].includes(name) && typeof tag === "string" ? [tag] : [];
  });
  return [
    { path, names: [...tags, ...properties.map(([name]) => name)] },
    // The actions of lesson buttons are the same as the scenario's actions.
    ...properties.flatMap(([name, value]) =>
      name === "do" || name === "firstStep" ? [] : listSchemaGroups(value, `${path}.${name}`),
    ),
    ...nested,
  ];
}

/** A group for each object in a report, except objects that are keyed by the name of a replica, shard and so on. */
function listReportGroups(value: unknown, path: string): readonly NameGroup[] {
  const entries = Array.isArray(value) ? [] : listEntries(value);
  const isKeyedByName = /\.(verdicts|replicas|machines|shards|byClient|partialByClient)$/.test(path);
  return [
    ...(isKeyedByName ? [] : [{ path, names: entries.map(([name]) => name) }]),
    ...entries.flatMap(([name, inner]) => listReportGroups(inner, `${path}.${isKeyedByName ? "*" : name}`)),
  ];
}

/** For each section of the page, the code spans that head each table row. An action's option is in the second cell. */
function listRowNames(page: string): readonly (readonly (readonly string[])[])[] {
  return removeCodeBlocks(page)
    .split(/^#+ /m)
    .map((section) =>
      [...section.matchAll(/^\|([^|]*)\|( `[^|]*` \|)?/gm)].map(([, first = "", second = ""]) =>
        listCodeSpans(first + second),
      ),
    );
}

/** A group must be complete within one section, so that an option with the same name elsewhere does not count. */
function findUndocumented(page: string, groups: readonly NameGroup[]): readonly string[] {
  const sections = listRowNames(page).map((rows) => rows.flat());
  const missing = groups.flatMap(({ path, names }) => {
    const gaps = sections.map((documented) => names.filter((name) => !documented.includes(name)));
    const [smallest = names] = gaps.toSorted((a, b) => a.length - b.length);
    return smallest.map((name) => `${path}.${name}`);
  });
  return [...new Set(missing)];
}

/** Sections whose options apply to many actions. */
const SHARED_ACTION_SECTIONS = /^#+ (?:Actions|Choosing a target|Files written by the app)\n.*?(?=^#)/gms;

/** Each action needs a row, and each of its options needs a row of that action or of a shared section. */
function findUndocumentedActions(page: string, actions: readonly NameGroup[]): readonly string[] {
  const shared = listRowNames(page.match(SHARED_ACTION_SECTIONS)?.join("") ?? "").flat(2);
  const rows = listRowNames(page.slice(page.indexOf("## Actions"))).flat();
  return actions.flatMap(({ names: [action = "", ...options] }) => {
    const own = rows.filter((row) => row.includes(action)).flat();
    if (own.length === 0) return [action];
    return options.filter((name) => !own.includes(name) && !shared.includes(name)).map((name) => `${action}.${name}`);
  });
}

function findUnlisted(page: string, names: readonly string[]): readonly string[] {
  const words = new Set(page.match(/[\w-]+/g));
  return names.filter((name) => !words.has(name));
}

function removeRow(page: string, start: string): string {
  return page
    .split("\n")
    .filter((line) => !line.startsWith(start))
    .join("\n");
}

const groups = listSchemaGroups(buildJsonSchema("inline"), "file");
const isLessonGroup = ({ path }: NameGroup) => /^file\.(lesson|scenes|puzzle)/.test(path);

describe("the scenario reference", () => {
  const page = readRepositoryFile("docs/reference/scenario.md");
  const actions = groups.filter(({ path }) => path === "file.actions");
  // The small objects inside actions are described in the row of their option.
  const options = groups.filter((group) => !isLessonGroup(group) && !group.path.startsWith("file.actions"));

  it("has a row for every option", () => {
    expect(findUndocumented(page, options)).toEqual([]);
  });

  it("has a row for every action and each of its options", () => {
    expect(findUndocumentedActions(page, actions)).toEqual([]);
  });

  it("fails without the row of an option, an action or an action's option", () => {
    expect(findUndocumented(removeRow(page, "| `healAfter`"), options)).toEqual(["file.shards.healAfter"]);
    expect(findUndocumentedActions(removeRow(page, "| `wipe`"), actions)).toEqual(["wipe"]);
    expect(findUndocumentedActions(removeRow(page, "| `pause` | `lasts`"), actions)).toEqual(["pause.lasts"]);
  });
});

describe("the lesson reference", () => {
  const page = readRepositoryFile("docs/reference/lesson.md");
  const options = groups.filter(isLessonGroup);

  it("has a row for every option and measure", () => {
    expect(findUndocumented(page, options)).toEqual([]);
  });

  it("fails without the row of an option or a measure", () => {
    expect(findUndocumented(removeRow(page, "| `takeHome`"), options)).toEqual(["file.lesson.takeHome"]);
    expect(findUndocumented(removeRow(page, "| `lagAtEnd`"), options)).toContain("file.scenes.ask.measure.lagAtEnd");
  });
});

describe("the report reference", () => {
  const page = readRepositoryFile("docs/reference/report.md");
  // A sharded cluster, a controller and a membership change add the optional fields.
  const base = { format: "replicascope-scenario", version: 1, until: "1s" } as const;
  const fields = [
    run({ ...base, shards: { count: 2, machines: 3 } }),
    run({ ...base, cluster: { controller: {} } }),
    run({ ...base, actions: [{ at: "500ms", do: "addReplica" }] }),
  ].flatMap(({ report }) => listReportGroups(report, "report"));

  it("has a row for every field", () => {
    expect(findUndocumented(page, fields)).toEqual([]);
  });

  it("fails without the row of a field", () => {
    expect(findUndocumented(removeRow(page, "| `peakBusy`"), fields)).toEqual(["report.machines.*.peakBusy"]);
    expect(findUndocumented(removeRow(page, "| `openOrders`"), fields)).toEqual(["report.members.openOrders"]);
  });
});

describe("the teaching guide", () => {
  it("lists every lesson and puzzle", () => {
    expect(findUnlisted(readRepositoryFile("docs/guides/teaching.md"), [...lessonNames, ...puzzleNames])).toEqual([]);
  });

  it("fails without a lesson", () => {
    expect(findUnlisted("`one-write`, `who-leads-now`", ["one-write", "who-leads"])).toEqual(["who-leads"]);
  });
});
