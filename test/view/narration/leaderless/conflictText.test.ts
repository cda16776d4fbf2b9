// Checks each description of a conflict rule's outcome against a run that heals under that rule.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { replicaId } from "../../../../src/base/ids.ts";
import { seconds } from "../../../../src/base/units.ts";
import { datasetByName } from "../../../../src/data/datasets/dataset.ts";
import type { Run } from "../../../../src/model/cluster/run.ts";
import { replay } from "../../../../src/model/history/replay.ts";
import { conflictsIn } from "../../../../src/model/observers/leaderless/conflictOutcomes.ts";
import type { Neighbour } from "../../../../src/model/protocol/item.ts";
import { compareVersions } from "../../../../src/model/protocol/item.ts";
import type { ItemConflict } from "../../../../src/model/protocol/leaderless/conflict.ts";
import {
  CONFLICT_RULE_ORDER,
  describeConflictKind,
  describeIndexCaveat,
  describeRuleOutcome,
  explainSameAsLastWriteWins,
} from "../../../../src/view/narration/leaderless/conflictRuleText.ts";
import { findCommonNoun, nameConflictSides } from "../../../../src/view/narration/leaderless/conflictText.ts";
import { loadBuiltInLesson } from "../../../../src/view/ui/teaching/lessons/builtInLessons.ts";
import { NO_RATES, runPartitionedWorkload, runWithConflictingWrites } from "../../../support/divergedClusters.ts";
import { healWithRule, searchAsClient } from "../../../support/healAndSearch.ts";

/** The version that each side's search found, if any. */
type Found = readonly (Neighbour | undefined)[];

type Claim = readonly [RegExp, (found: Found, conflict: ItemConflict, side: number) => boolean];

function isText({ texts }: ItemConflict, at: number, found: Neighbour | undefined): boolean {
  const text = texts[at];
  return text !== undefined && found !== undefined && compareVersions(text.version, found.version) === 0;
}

const CLAIMS: readonly Claim[] = [
  [/^Nobody can find it now\.$/, (found) => found.every((one) => one === undefined)],
  [
    /^(.+)’s customers cannot find it\.$/,
    (found, _, side) => found.every((one, at) => (one === undefined) === (at === side)),
  ],
  [/^(.+)’s customers find it\.$/, (found) => found.length === 1 && found[0] !== undefined],
  [/^Each side finds its own version\.$/, (found, all) => found.every((one, at) => isText(all, at, one))],
  [/^Everyone finds (.+)’s version\.$/, (found, all, side) => found.every((one) => isText(all, side, one))],
  [/^Everyone finds it\.$/, (found) => found.every((one) => one !== undefined)],
];

/** Heals the run from `begin` under every rule. Returns all sentences, and those that were false. */
function readAll(begin: () => Run, most: number) {
  const said: string[] = [];
  const wrong: string[] = [];
  for (const rule of CONFLICT_RULE_ORDER) {
    const run = begin();
    const conflicts = conflictsIn(run.state)
      .items.slice(0, most)
      .map(({ id }) => assertDefined(conflictsIn(run.state, id).selected, "a conflict"));
    healWithRule(run, rule);
    for (const conflict of conflicts) {
      const sides = nameConflictSides(
        conflict.texts.map(({ writer }) => writer),
        run.state.config.cluster,
      );
      const outcome = assertDefined(
        conflict.outcomes.find((one) => one.rule === rule),
        "an outcome",
      );
      const sentence = describeRuleOutcome(conflict, outcome, sides);
      const found = conflict.texts.map(({ version, client }) => {
        const { stored } = assertDefined(
          conflict.versions.find((one) => one.stored.version === version),
          "the version",
        );
        const asked = assertDefined(stored.item, "its text").embedding;
        return searchAsClient(run, client, asked).find(({ id }) => id === conflict.id);
      });
      const claim = CLAIMS.find(([pattern]) => pattern.test(sentence));
      const side = sides.indexOf(claim?.[0].exec(sentence)?.[1] ?? "");
      if (claim?.[1](found, conflict, side) !== true) wrong.push(`${rule}, ${conflict.id}: ${sentence}`);
      said.push(sentence);
    }
  }
  return { said, wrong };
}

describe("the outcome of a conflict", () => {
  it("is described correctly under every rule in random runs", () => {
    const reads = [
      readAll(() => runPartitionedWorkload(4, "lastWrite"), 4),
      ...[1, 2].map((seed) => readAll(() => runWithConflictingWrites(seed), 3)),
    ];
    expect(reads.flatMap(({ wrong }) => wrong)).toEqual([]);
    const said = reads.flatMap((read) => read.said).join(" ");
    expect(said).toMatch(/cannot find it\./);
    expect(said).toMatch(/its own version\./);
    expect(said).toMatch(/finds r\d’s version\./);
  });

  it("for the lesson's shoe, is that only a search for the later description finds it", () => {
    const scenario = loadBuiltInLesson("one-shoe-twice");
    if ("problem" in scenario) throw new Error(scenario.problem);
    const { config, commands } = scenario.inputs;
    const before = { config, commands: commands.filter(({ at }) => at < seconds(6)) };
    const begin = () => {
      const run = replay(before, datasetByName("products"), seconds(6));
      run.applyCommand({ command: { kind: "setRates", rates: NO_RATES } });
      return run;
    };
    const { said, wrong } = readAll(begin, 1);
    expect(wrong).toEqual([]);
    expect(said.slice(0, 2)).toEqual(["Ireland’s customers cannot find it.", "Each side finds its own version."]);
  });
});

describe("a conflict's summary", () => {
  it("mentions a delete only if there was one", () => {
    const conflict = assertDefined(conflictsIn(runWithConflictingWrites(1).state).selected, "a conflict");
    expect(describeConflictKind(conflict)).toBe("two versions");
    const [first, ...others] = conflict.versions;
    if (first === undefined) throw new Error("a conflict has versions");
    const withItem = (item: typeof first.stored.item) => ({
      ...conflict,
      texts: conflict.texts.slice(-1),
      versions: [first, ...others.map((one) => ({ ...one, stored: { ...one.stored, item } }))],
    });
    expect(describeConflictKind(withItem(first.stored.item))).toBe("written on both sides");
    expect(explainSameAsLastWriteWins(withItem(first.stored.item))).toBe("Both have the same text.");
    expect(describeConflictKind(withItem(undefined))).toBe("updated and deleted");
  });
});

describe("a conflict's subject", () => {
  const named = (name: string) => ({ kind: "product", name, description: "", category: "", priceCents: 1 }) as const;

  it('is the last word that both names share, or else "product"', () => {
    expect(findCommonNoun([named("Winter shoe"), named("Summer shoe")])).toBe("shoe");
    expect(findCommonNoun([named("Shoe"), named("Summer shoe")])).toBe("product");
    expect(findCommonNoun([named("Trail shoe"), named("Trail shoe")])).toBe("product");
    expect(findCommonNoun([named("Lamp 2"), named("Bulb 2")])).toBe("product");
  });

  it('is "product" when the name is a title', () => {
    expect(findCommonNoun([named("Rain jacket")])).toBe("jacket");
    expect(findCommonNoun([named("Night on the glacier")])).toBe("product");
    expect(findCommonNoun([{ ...named("Winter light"), category: "Books and maps" }])).toBe("product");
  });

  it("has sides named by region, or by replica if regions do not distinguish them", () => {
    const [r1, r2, r3] = [1, 2, 3].map(replicaId);
    if (r1 === undefined || r2 === undefined || r3 === undefined) throw new Error("three replicas are expected");
    const regions = [
      { name: "west", replicas: [r1, r2] },
      { name: "east", replicas: [r3] },
    ];
    expect(nameConflictSides([r1, r3], { regions })).toEqual(["west", "east"]);
    expect(nameConflictSides([r1, r2], { regions })).toEqual(["r1", "r2"]);
    expect(nameConflictSides([r1, r3], { regions: [] })).toEqual(["r1", "r3"]);
  });
});

it("names the replicas whose approximate index may miss results", () => {
  const index = { kind: "hnsw", m: 16, efConstruction: 128, ef: 64 } as const;
  expect(describeIndexCaveat({ ...index, replicas: "all" })).toMatch(/The replicas have an approximate index/);
  expect(describeIndexCaveat({ ...index, replicas: [replicaId(2)] })).toMatch(/r2 has an approximate index/);
});
