// Checks that no text about a leaderless cluster uses leader-based terms.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { type Address, clientId, clientIds, replicaId, replicaIds } from "../../../../src/base/ids.ts";
import { randomIntBelow, rngStream, StreamKind } from "../../../../src/base/rng.ts";
import { millis, seconds, ZERO } from "../../../../src/base/units.ts";
import { Timeline } from "../../../../src/model/history/checkpointTimeline.ts";
import { explain } from "../../../../src/model/history/explain.ts";
import type { Command, TimedCommand } from "../../../../src/model/protocol/commands.ts";
import { DEFAULT_LEADERLESS } from "../../../../src/model/protocol/leaderless/leaderless.ts";
import { formatExplanation } from "../../../../src/view/narration/events/causalExplanation.ts";
import { describeEvent } from "../../../../src/view/narration/events/eventText.ts";
import { describeDiagramEvent } from "../../../../src/view/narration/messageDiagram/triggerText.ts";
import { extractFrameState } from "../../../../src/view/store/applyFrame.ts";
import { createEmptyRunState } from "../../../../src/view/store/runState.ts";
import { createViewStore } from "../../../../src/view/store/viewStore.ts";
import { ACTIONS, actionById } from "../../../../src/view/ui/shared/actions/actions.ts";
import { getActionName } from "../../../../src/view/ui/shared/actions/performAction.ts";
import { describePartitionSide } from "../../../../src/view/ui/shell/partition/partitionOutlook.ts";
import { buildPartitionPresets } from "../../../../src/view/ui/shell/partition/partitionSides.ts";
import type { MenuEntry } from "../../../../src/view/ui/views/cluster/stage/menuEntry.ts";
import { buildReplicaMenu } from "../../../../src/view/ui/views/cluster/stage/replicaMenu.ts";
import { caseCount } from "../../../support/cases.ts";
import { leaderlessTrouble } from "../../../support/leaderlessFrames.ts";
import { CONTENDED_DATASET, leaderlessTestConfig } from "../../../support/leaderlessRuns.ts";
import { recordChronicle } from "../../../support/recordChronicle.ts";

const context = { leaderships: [], kind: "leaderless" as const };

/** Terms that apply only to leader-based clusters. Saying that there is no leader is allowed. */
const LEADER_TERMS =
  /\b(leads?|leaders?|led|follow(s|ers?)?|elect(s|ions?)?|votes?|candidates?|terms?|logs?|entry|entries|heartbeats?)\b/i;
const ALLOWED_PHRASES = /\b(nobody leads|no leader|without a leader|has no log|no log)\b/gi;

function speaksOfLeader(words: string): boolean {
  return LEADER_TERMS.test(words.replace(ALLOWED_PHRASES, ""));
}

/** A seeded sequence of replica and link faults. */
function randomFaults(seed: number): readonly TimedCommand[] {
  const rng = rngStream(seed, StreamKind.faults, 1);
  const anyone = () => replicaId(1 + randomIntBelow(rng, 5));
  const kinds: readonly (() => Command)[] = [
    () => ({ kind: "crash", replicaId: anyone() }),
    () => ({ kind: "restart", replicaId: anyone() }),
    () => ({ kind: "wipe", replicaId: anyone() }),
    () => ({ kind: "pause", replicaId: anyone(), lasts: millis(200) }),
    () => ({ kind: "slow", replicaId: anyone(), factor: 5 }),
    () => ({ kind: "refuseWrites", replicaId: anyone() }),
    () => ({ kind: "acceptWrites", replicaId: anyone() }),
    () => ({ kind: "clock", replicaId: anyone(), offset: millis(randomIntBelow(rng, 2_000) - 500), drift: 0 }),
    () => ({ kind: "disk", replicaId: anyone(), syncTime: seconds(1), lies: true }),
    () => ({ kind: "corrupt", replicaId: anyone() }),
    () => ({ kind: "promote", replicaId: anyone() }),
    () => ({ kind: "isolate", replicaId: anyone() }),
    () => ({ kind: "partition", groups: [[anyone(), clientId(1 + randomIntBelow(rng, 3))]] }),
    () => ({ kind: "heal" }),
    () => ({ kind: "setQuorum", writeQuorum: 1 + randomIntBelow(rng, 5), readQuorum: 1 + randomIntBelow(rng, 5) }),
    () => ({ kind: "setLeaderless", settings: { ...DEFAULT_LEADERLESS, tombstoneGrace: millis(300) } }),
    () => ({ kind: "setGameDay", plan: { fault: { kind: "refuseWrites" }, every: millis(500), lasts: millis(200) } }),
    () => ({ kind: "setCosts", processingCost: ZERO, diskSync: millis(randomIntBelow(rng, 5)) }),
  ];
  return Array.from({ length: 30 }, (_, at) => ({
    at: millis(200 + at * 100),
    command: assertDefined(kinds[randomIntBelow(rng, kinds.length)], "a command")(),
  }));
}

describe("a leaderless cluster", () => {
  it.each([1, 2, 3].slice(0, caseCount(3, 1)))(
    "has no leader terms in its events or explanations (seed %i)",
    (seed) => {
      const inputs = {
        config: leaderlessTestConfig({ seed }),
        commands: randomFaults(seed),
      };
      const chronicle = recordChronicle(new Timeline(inputs, CONTENDED_DATASET), {
        from: ZERO,
        to: seconds(3.4),
        limit: 1_000_000,
      });
      const told = new Set<string>();
      const explained = new Map<string, number>();
      for (const event of chronicle.events) {
        told.add(describeDiagramEvent(event, undefined, context));
        for (const fact of event.facts) {
          told.add(describeEvent(fact, context));
          const { kind } = fact.fact;
          const times = explained.get(kind) ?? 0;
          explained.set(kind, times + 1);
          if (times >= 12) continue;
          const why = explain(chronicle, { kind: "fact", at: fact.at, sequence: fact.sequence });
          told.add(formatExplanation(assertDefined(why, "something that happened").explanation, context));
        }
      }
      expect(explained.size).toBeGreaterThan(5);
      expect([...told].filter(speaksOfLeader)).toEqual([]);
    },
  );

  it("has no leader terms in its menus, shortcuts or partition dialog", () => {
    const store = createViewStore();
    store.patchState(extractFrameState(createEmptyRunState(), leaderlessTrouble));
    const state = store.getState();
    const namesOf = (verb: MenuEntry): readonly string[] => [verb.name, ...(verb.choices ?? []).flatMap(namesOf)];
    const { replicas } = state;
    const verbs = replicas.flatMap((replica) => buildReplicaMenu(replica.replicaId, state, leaderlessTrouble).flat());
    const config = leaderlessTrouble.config.cluster;
    const everybody: readonly Address[] = [...replicaIds(config.replicaCount), ...clientIds(2)];
    const sides = everybody.map((_, at) => describePartitionSide(everybody.slice(at), config, replicas));
    const presets = buildPartitionPresets({ replicas, clients: state.clients }).map(({ name }) => name);
    // The list of views keeps this entry, in order to say why it is disabled.
    const logs = actionById("view-logs");
    expect(logs.unavailableReason?.(state)).toBe("A leaderless cluster has no replicated log.");
    const actions = ACTIONS.filter((action) => action !== logs).map((action) =>
      getActionName(action, { config: leaderlessTrouble.config }),
    );
    const shown = [...verbs.flatMap(namesOf), ...sides, ...presets, ...actions];
    expect(shown.filter(speaksOfLeader)).toEqual([]);
  });
});
