// The outcome predicted for a conflict during a partition matches what replicas store and clients find after healing,
// under every conflict rule.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { clientId } from "../../../../src/base/ids.ts";
import { millis, seconds } from "../../../../src/base/units.ts";
import { InlineRun } from "../../../../src/model/cluster/inlineRun.ts";
import { itemIdOf } from "../../../../src/model/leaderless/versionStore.ts";
import { conflictsIn, countDifferentResults } from "../../../../src/model/observers/leaderless/conflictOutcomes.ts";
import type { Item, Version } from "../../../../src/model/protocol/item.ts";
import type { ConflictRule } from "../../../../src/model/protocol/leaderless/leaderless.ts";
import { NO_RATES, runPartitionedWorkload } from "../../../support/divergedClusters.ts";
import { healWithRule, searchAsClient } from "../../../support/healAndSearch.ts";
import { CONTENDED_DATASET, leaderlessTestConfig } from "../../../support/leaderlessRuns.ts";

const RULES: readonly ConflictRule[] = ["lastWrite", "siblings", "newestModel", "mean"];

/** The sorted embedding digests of the visible versions of `id`. */
function shownOf(items: Iterable<Item>, id: string): readonly string[] {
  const own = [...items].filter((item) => itemIdOf(item.id) === id);
  return own.map(({ embedding }) => `${embedding.digestLow} ${embedding.digestHigh}`).sort();
}

function placeOf({ id, version: { stamp } }: { readonly id: string; readonly version: Version }): string {
  return `${id} ${stamp?.coordinator} ${stamp?.count}`;
}

/** All conflicts in `run`, with their details. */
function allConflicts(run: InlineRun) {
  const { items } = conflictsIn(run.state);
  return items.map(({ id }) => assertDefined(conflictsIn(run.state, id).selected, "a conflict that was named"));
}

describe("conflicts during a partition", () => {
  it.each(
    RULES.flatMap(
      (rule) =>
        [
          [rule, 1, rule],
          [rule, 2, "lastWrite"],
        ] as const,
    ),
  )("resolve as predicted under %s, seed %i, starting from %s", (rule, seed, before) => {
    const run = runPartitionedWorkload(seed, before);
    const found = allConflicts(run);
    expect(found.length).toBeGreaterThan(2);
    healWithRule(run, rule);
    for (const { id, outcomes, texts } of found) {
      const said = assertDefined(
        outcomes.find((outcome) => outcome.rule === rule),
        "what was said",
      );
      const shown = shownOf(
        said.visibleItems.map((item) => ({ ...item, id })),
        id,
      );
      for (const { store } of run.replicas.values()) expect(shownOf(store.items.values(), id), id).toEqual(shown);
      expect(said.answers).toHaveLength(texts.length);
    }
    // Each check simulates a client search, so only a few conflicts are checked.
    for (const { versions, texts, outcomes } of found.slice(0, 3)) {
      for (const [at, { version }] of texts.entries()) {
        const asked = versions.find(({ stored }) => stored.version === version)?.stored.item?.embedding;
        const answer = searchAsClient(run, clientId(1 + (at % 3)), assertDefined(asked, "the vector of a text"));
        const said = outcomes.find((outcome) => outcome.rule === rule)?.answers[at];
        expect(answer.map(placeOf)).toEqual(said?.map(placeOf));
      }
    }
    if (rule === "lastWrite") expect(conflictsIn(run.state)).toEqual({ items: [], selected: undefined });
  });

  it("default to the item with the most distinct outcomes, preferring the suggested one on a tie", () => {
    const { state } = runPartitionedWorkload(1, "lastWrite");
    const { items, selected } = conflictsIn(state);
    const differences = items.map(({ id }) =>
      countDifferentResults(id, conflictsIn(state, id).selected?.outcomes ?? []),
    );
    const most = Math.max(...differences);
    expect(Math.min(...differences)).toBeLessThan(most);
    expect(selected?.id).toBe(items[differences.indexOf(most)]?.id);
    for (const [at, { id }] of items.entries()) {
      expect(conflictsIn(state, undefined, undefined, id).selected?.id === id).toBe(differences[at] === most);
    }
  });

  it("do not arise from lag alone", () => {
    const run = new InlineRun(leaderlessTestConfig({ seed: 3 }), CONTENDED_DATASET);
    run.command({ kind: "setRates", rates: { ...NO_RATES, writesPerSecond: 2 } });
    for (let look = 0; look < 200; look += 1) {
      run.runFor(millis(20));
      expect(conflictsIn(run.state).items).toEqual([]);
    }
    run.runFor(seconds(1));
  });

  it("rank each sibling first in a search for its own vector", () => {
    const run = runPartitionedWorkload(1, "lastWrite");
    const [first] = allConflicts(run);
    const { id, versions, texts } = assertDefined(first, "a conflict");
    expect(texts).toHaveLength(2);
    for (const [at, { version }] of texts.entries()) {
      const asked = versions.find(({ stored }) => stored.version === version)?.stored.item?.embedding;
      const { selected } = conflictsIn(run.state, id, asked);
      const both = selected?.outcomes.find(({ rule }) => rule === "siblings");
      expect(both?.answers[at]?.[0]).toMatchObject({ id, version });
      expect(both?.userResult).toEqual(both?.answers[at]);
    }
  });
});
