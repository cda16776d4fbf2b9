// Both spellings of a name give the same run, in every place where a user can type the name.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { seconds } from "../../../../src/base/units.ts";
import { applySweptSettings, expandCombinations } from "../../../../src/cli/experiments/parameterSweep.ts";
import { runScenario } from "../../../../src/cli/headless.ts";
import { parseScenario, run } from "../../../../src/cli/library.ts";
import { parseRunDocument } from "../../../../src/data/link/runDocument.ts";
import { runToScenario } from "../../../../src/data/scenarios/exportScenario.ts";
import { compileWhatIfActions } from "../../../../src/data/scenarios/lessons/lessonButtons.ts";
import { puzzleToFile } from "../../../../src/data/scenarios/lessons/puzzleFile.ts";
import { substituteWhatIfValues } from "../../../../src/data/scenarios/lessons/whatIfCombinations.ts";
import { compileScenario, type Scenario, type ScenarioResult } from "../../../../src/data/scenarios/scenario.ts";
import { buildJsonSchema, type ScenarioFile } from "../../../../src/data/scenarios/schema.ts";
import { MODEL_VERSION } from "../../../../src/model/protocol/config/config.ts";

const OLD_NAMES = {
  min: "least",
  max: "most",
  hedgeAfter: "askAgainAfter",
  maxInFlight: "maxOpen",
  maxReplicasPerMachine: "room",
  setHedgeAfter: "setAskAgain",
  randomFaults: "gameDay",
};
type RenamedName = keyof typeof OLD_NAMES;

const HEAD = { format: "replicascope-scenario", version: 1, until: "1s" };
const shards = { count: 2, machines: 3 };
const FAULTS = { fault: "crash", interval: "300ms", lasts: "200ms" };

function unwrap<Value>(result: ScenarioResult<Value>): Value {
  if (!result.ok) throw new Error(result.problem);
  return result.value;
}

const parse = (options: object): ScenarioFile => parseScenario(JSON.stringify({ ...HEAD, ...options }));
const compile = (options: object): Scenario => unwrap(compileScenario(parse(options)));
const spellingsOf = (name: RenamedName): readonly [string, string] => [name, OLD_NAMES[name]];

function applyFlags(options: object, ...flags: readonly string[]): ScenarioFile {
  return unwrap(applySweptSettings(parse(options), assertDefined(expandCombinations(flags, 1)[0], "a combination")));
}

function buildLesson(scene: object, lesson: object = {}): object {
  return {
    lesson: { question: "Why?", minutes: 1, takeHome: "This.", tryThis: "That.", ...lesson },
    scenes: [{ at: "100ms", say: "Look.", ...scene }],
  };
}

function buildQuestion(options: object): object {
  const texts = { question: "How many?", because: "Because.", after: "{answer}.", unit: "writes" };
  const numbers = { scale: [0, 9], near: 1, tempting: 9, until: "900ms" };
  return buildLesson({ ask: { kind: "number", measure: { of: "saved" }, ...texts, ...numbers, ...options } });
}

/** The places that accept every action, by path. */
const ACTION_PLACES: Readonly<Record<string, (action: object) => object>> = {
  "actions[0]": (action) => ({ actions: [{ at: "100ms", ...action }] }),
  "lesson.firstStep[0]": (action) => buildLesson({}, { firstStep: [action] }),
  "scenes[0].ask.wrong[0].try.do[0]": (action) =>
    buildQuestion({ wrong: [{ fact: "No.", try: { say: "Try", do: [action] } }] }),
  "scenes[0].ask.drag.do[0]": (action) =>
    buildQuestion({
      drag: {
        say: "After {delay}?",
        numbers: [{ name: "delay", label: "Delay", values: [100, 200], start: 100 }],
        do: [{ at: "{delay}ms", ...action }],
        after: "{count}.",
        results: [{ name: "count", measure: { of: "saved" } }],
      },
    }),
};

/** Class exercises need an unsharded cluster, so they cannot use `setAskAgain`. */
function buildExercise(action: object): object {
  const actions = [action, { do: "heal" }].map((one, at) => ({ say: `Button ${at}`, do: [one] }));
  const measures = ["lost", "saved"].map((of) => ({ of, label: of }));
  return {
    ...buildLesson({ turn: { task: "Press.", actions, span: "1s", outcomeAfter: "1s", measures } }),
    until: "2.5s",
  };
}

/** The run hash after the lesson's button is pressed, and the inputs that need not affect the hash. */
function play(file: ScenarioFile): object {
  const scenario = unwrap(compileScenario(file));
  const { config, require, puzzle, lesson, scenes, until } = scenario;
  const { ask, turn } = scenes[0] ?? {};
  const whatIf = ask?.drag && substituteWhatIfValues(ask.drag.actions, ask.drag.numbers, [1]);
  const button = lesson?.firstStep ?? ask?.wrong?.[0]?.trial?.actions ?? turn?.actions[0]?.actions ?? whatIf;
  const commands = button === undefined ? scenario.commands : compileWhatIfActions(button, config, until);
  const { report } = button === undefined ? run(file) : runScenario({ ...scenario, commands });
  return { hash: report.runHash, config, commands, require, puzzle };
}

interface OptionPlace {
  readonly name: RenamedName;
  readonly path: string;
  readonly values: readonly [unknown, unknown];
  /** A value that has the right type, but is not allowed. */
  readonly invalid: unknown;
  readonly build: (options: object) => object;
}

const HEDGE = { name: "hedgeAfter", values: ["1ms", "5ms"] } as const;
const PUZZLE = { moves: 1, view: { at: "100ms" } };

const OPTION_PLACES: readonly OptionPlace[] = [
  ...(["min", "max"] as const).flatMap((name) =>
    ["require", "goal"].map(
      (list): OptionPlace => ({
        name,
        path: `${list}[0].leaderChanges`,
        values: [0, 2],
        invalid: -1,
        build: (limit) => ({ [list]: [{ leaderChanges: limit }], ...(list === "goal" ? PUZZLE : {}) }),
      }),
    ),
  ),
  {
    name: "maxInFlight",
    path: "workload",
    values: [1, 2],
    invalid: 0,
    build: (options) => ({ workload: { writesPerSecond: 50, ...options } }),
  },
  {
    name: "maxReplicasPerMachine",
    path: "shards",
    values: [2, 3],
    invalid: 1,
    build: (options) => ({ shards: { ...shards, ...options } }),
  },
  {
    ...HEDGE,
    path: "workload",
    invalid: "soon",
    build: (options) => ({ workload: { readsPerSecond: 10, ...options } }),
  },
  ...Object.entries(ACTION_PLACES).map(
    ([path, place]): OptionPlace => ({
      ...HEDGE,
      path,
      invalid: "9000h",
      build: (options) => ({ shards, ...place({ do: "setHedgeAfter", ...options }) }),
    }),
  ),
];

it("has cases for every old name", () => {
  expect(new Set([...OPTION_PLACES.map(({ name }) => name), "randomFaults", "setHedgeAfter"])).toEqual(
    new Set(Object.keys(OLD_NAMES)),
  );
});

describe.each(OPTION_PLACES)("$name in $path", ({ name, path, values: [value, other], invalid, build }) => {
  const spellings = spellingsOf(name);
  const [, old] = spellings;

  it.each([false, true])("gives the same run as the old spelling (inclusive: %s)", (inclusive) => {
    const playWith = (options: object): object => play(parse({ ...build(options), inclusive }));
    const played = playWith({ [name]: value });
    expect(played).toEqual(playWith({ [old]: value }));
    expect(played).not.toEqual(playWith({ [name]: other }));
  });

  it("refuses both spellings together", () => {
    expect(() => parse(build({ [name]: value, [old]: value }))).toThrow(
      `${path}: has both "${name}" and its old spelling "${old}".`,
    );
    expect(() =>
      expandCombinations(
        spellings.map((key) => `${path}.${key}=1`),
        1,
      ),
    ).toThrow(new RegExp(`${old}: is the same option as .*${name}`));
  });

  it.each(spellings)("reads %s as the current name, also in errors", (key) => {
    expect(parse(build({ [key]: value }))).toEqual({ ...HEAD, ...build({ [name]: value }) });
    for (const wrong of [true, invalid]) expect(() => compile(build({ [key]: wrong }))).toThrow(`${path}.${name}: `);
  });

  it.each(spellings)("lets --set %s override either spelling", (key) => {
    for (const inFile of spellings) {
      expect(applyFlags(build({ [inFile]: value }), `${path}.${key}=${other}`)).toEqual(parse(build({ [key]: other })));
    }
  });

  it("corrects a misspelling", () => {
    expect(() => parse(build({ [name]: value, [`${name}s`]: value }))).toThrow(`Did you mean "${name}"?`);
  });
});

describe("randomFaults", () => {
  const inScript = (verb: string, options: object = {}): object => ({
    actions: [{ at: "0s", do: verb, ...FAULTS, ...options }],
  });

  it.each(Object.entries({ ...ACTION_PLACES, "a class exercise": buildExercise }))(
    "equals gameDay in %s",
    (_, place) => {
      for (const inclusive of [false, true]) {
        const playWith = (action: object): object => play(parse({ ...place({ ...FAULTS, ...action }), inclusive }));
        const played = playWith({ do: "randomFaults" });
        expect(played).toEqual(playWith({ do: "gameDay" }));
        expect(played).not.toEqual(playWith({ do: "randomFaults", fault: "none" }));
      }
    },
  );

  it.each(spellingsOf("randomFaults"))("checks %s", (verb) => {
    expect(applyFlags(inScript("gameDay"), `actions.0.do=${verb}`)).toMatchObject(inScript("randomFaults"));
    expect(() => parse(inScript(verb, { for: "1s" }))).toThrow('"randomFaults" cannot be undone');
    expect(() => parse(inScript(verb, { leftOut: ["loss"] }))).toThrow("leftOut: must be true or false");
    expect(() => compile({ shards, ...inScript(verb, { byZone: true }) })).toThrow("has no zones");
    expect(compile({ cluster: { queueTimeout: "1s" }, ...inScript(verb, { fault: "slow" }) }).warnings).toEqual([]);
  });
});

describe("messages", () => {
  it("ask for the current spelling", () => {
    expect(() => parse({ shards, actions: [{ at: "0s", do: "setAskAgain" }] })).toThrow(
      "actions[0].hedgeAfter: is missing",
    );
    expect(() => parse({ maxInFlight: 1 })).toThrow('Did you mean "workload.maxInFlight"?');
    expect(() => parse({ require: [{ leaderChanges: { atMost: 1 } }] })).toThrow('Did you mean "max"?');
    expect(() => applyFlags({}, "workload.maxInFligt=1")).toThrow(/^(?!.*maxOpen).*Did you mean "maxInFlight"/);
  });

  it("quote a limit with mixed spellings", () => {
    expect(() => parse({ require: [{ leaderChanges: { least: 2, max: 1 } }] })).toThrow(
      'min: 2 is greater than "max". Lower "min"',
    );
  });

  it.each(spellingsOf("hedgeAfter"))("warn if %s has no effect, unless it turns hedging off", (key) => {
    const warn = (delay: string): readonly string[] =>
      compile({ cluster: { readPolicy: "leader" }, workload: { [key]: delay } }).warnings;
    expect(warn("5ms")).toEqual([expect.stringContaining("workload.hedgeAfter: has no effect")]);
    expect(warn("0s")).toEqual([]);
  });
});

it("leaves the user's own names alone", () => {
  const own = {
    title: "gameDay",
    shards: { ...shards, zones: { min: ["m1"], least: ["m2"], room: ["m3"] } },
    actions: [{ at: "0s", do: "write", id: "most", name: "max", text: "room" }],
  };
  expect(applyFlags(own, 'shards.zones.min=["m1"]', 'shards.zones.least=["m2"]')).toEqual({ ...HEAD, ...own });
});

it("exports only the current spellings", () => {
  const exported = (options: object): ScenarioFile =>
    runToScenario({ ...compile(options) }, { at: seconds(1), speed: 1 });
  const text = JSON.stringify([
    exported({ workload: { maxInFlight: 3 }, actions: [{ at: "0s", do: "randomFaults", ...FAULTS }] }),
    exported({ shards: { maxReplicasPerMachine: 4 }, actions: [{ at: "0s", do: "setHedgeAfter", hedgeAfter: "1s" }] }),
    puzzleToFile(
      assertDefined(compile({ ...PUZZLE, goal: [{ leaderChanges: { min: 1, max: 2 } }] }).puzzle, "a puzzle"),
    ),
  ]);
  for (const [name, oldName] of Object.entries(OLD_NAMES)) {
    expect(text).toContain(`"${name}"`);
    expect(text).not.toContain(`"${oldName}"`);
  }
});

it.each([6, 7, MODEL_VERSION])("reads either spelling in a link of model %i", (model) => {
  const [current, old] = spellingsOf("hedgeAfter").map((key) =>
    parseRunDocument(JSON.stringify({ version: 1, model, speed: 1, run: { ...HEAD, workload: { [key]: "7ms" } } })),
  );
  expect(current?.ok).toBe(true);
  expect(current).toEqual(old);
});

it("has no old name in the schema, from which the library's types are made", () => {
  const schema = JSON.stringify(buildJsonSchema("ref"));
  for (const oldName of Object.values(OLD_NAMES)) expect(schema).not.toContain(`"${oldName}"`);
});

describe("setHedgeAfter", () => {
  it.each(Object.entries(ACTION_PLACES))("gives the same run as setAskAgain in %s", (_path, place) => {
    const current = play(parse({ shards, ...place({ do: "setHedgeAfter", hedgeAfter: "1ms" }) }));
    expect(current).toEqual(play(parse({ shards, ...place({ do: "setAskAgain", askAgainAfter: "1ms" }) })));
  });

  it("may mix the spellings of the action and its option", () => {
    const { actions } = parse({ shards, actions: [{ at: "0s", do: "setAskAgain", hedgeAfter: "1ms" }] });
    expect(actions).toEqual([{ at: "0s", do: "setHedgeAfter", hedgeAfter: "1ms" }]);
  });
});
