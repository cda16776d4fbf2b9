// No sentence that is shown of a cluster without a leader speaks of one, whatever happens there.
import { describe, expect, it } from "vitest";
import { present } from "../../../src/base/assert.ts";
import { type Address, clientId, clientIds, replicaId, replicaIds } from "../../../src/base/ids.ts";
import { nextBelow, rngStream, Stream } from "../../../src/base/rng.ts";
import { millis, seconds, ZERO } from "../../../src/base/units.ts";
import { Timeline } from "../../../src/model/history/timeline.ts";
import { explain } from "../../../src/model/history/why.ts";
import type { Command, TimedCommand } from "../../../src/model/protocol/commands.ts";
import { MODEL_VERSION } from "../../../src/model/protocol/config.ts";
import { DEFAULT_LEADERLESS } from "../../../src/model/protocol/leaderless.ts";
import { plainFacts } from "../../../src/view/store/applyFrame.ts";
import { noFacts } from "../../../src/view/store/runFacts.ts";
import { createViewStore } from "../../../src/view/store/viewStore.ts";
import { paragraphOf } from "../../../src/view/store/whyParagraph.ts";
import { sentenceOf } from "../../../src/view/store/words.ts";
import { ACTIONS } from "../../../src/view/ui/actions.ts";
import { outlook, presetsFor } from "../../../src/view/ui/dialogs/partition.ts";
import { actionName } from "../../../src/view/ui/performAction.ts";
import { eventWords } from "../../../src/view/ui/spacetime/eventWords.ts";
import type { MenuEntry } from "../../../src/view/ui/stage/menuEntry.ts";
import { replicaEntries } from "../../../src/view/ui/stage/replicaEntries.ts";
import { cases } from "../../support/cases.ts";
import { leaderlessTrouble } from "../../support/peerFrames.ts";
import { FEW, peerConfig } from "../../support/peerSweep.ts";
import { recordChronicle } from "../../support/recorded.ts";

const context = { leaderships: [], kind: "leaderless" as const };

/** What only a cluster with a leader has. That there is none may be said. */
const LED =
  /\b(leads?|leaders?|led|follow(s|ers?)?|elect(s|ions?)?|votes?|candidates?|terms?|logs?|entry|entries|heartbeats?)\b/i;
const TOLD = /\b(nobody leads|no leader|without a leader|has no log|no log)\b/gi;

function speaksOfLeader(words: string): boolean {
  return LED.test(words.replace(TOLD, ""));
}

/** Everything that can be done to a replica or a link, in an order that the seed draws. */
function trouble(seed: number): readonly TimedCommand[] {
  const rng = rngStream(seed, Stream.faults, 1);
  const anyone = () => replicaId(1 + nextBelow(rng, 5));
  const kinds: readonly (() => Command)[] = [
    () => ({ kind: "crash", replicaId: anyone() }),
    () => ({ kind: "restart", replicaId: anyone() }),
    () => ({ kind: "wipe", replicaId: anyone() }),
    () => ({ kind: "pause", replicaId: anyone(), lasts: millis(200) }),
    () => ({ kind: "slow", replicaId: anyone(), factor: 5 }),
    () => ({ kind: "refuseWrites", replicaId: anyone() }),
    () => ({ kind: "acceptWrites", replicaId: anyone() }),
    () => ({ kind: "clock", replicaId: anyone(), offset: millis(nextBelow(rng, 2_000) - 500), drift: 0 }),
    () => ({ kind: "disk", replicaId: anyone(), syncTime: seconds(1), lies: true }),
    () => ({ kind: "corrupt", replicaId: anyone() }),
    () => ({ kind: "promote", replicaId: anyone() }),
    () => ({ kind: "isolate", replicaId: anyone() }),
    () => ({ kind: "partition", groups: [[anyone(), clientId(1 + nextBelow(rng, 3))]] }),
    () => ({ kind: "heal" }),
    () => ({ kind: "setQuorum", writeQuorum: 1 + nextBelow(rng, 5), readQuorum: 1 + nextBelow(rng, 5) }),
    () => ({ kind: "setLeaderless", settings: { ...DEFAULT_LEADERLESS, tombstoneGrace: millis(300) } }),
    () => ({ kind: "setGameDay", plan: { fault: { kind: "refuseWrites" }, every: millis(500), lasts: millis(200) } }),
    () => ({ kind: "setCosts", processingCost: ZERO, diskSync: millis(nextBelow(rng, 5)) }),
  ];
  return Array.from({ length: 30 }, (_, at) => ({
    at: millis(200 + at * 100),
    command: present(kinds[nextBelow(rng, kinds.length)], "a command")(),
  }));
}

describe("where nobody leads", () => {
  it.each([1, 2, 3].slice(0, cases(3, 1)))("neither the feed nor “Why?” speaks of a leader, seed %i", (seed) => {
    const inputs = { modelVersion: MODEL_VERSION, config: peerConfig({ seed }), commands: trouble(seed) };
    const chronicle = recordChronicle(new Timeline(inputs, FEW), { from: ZERO, to: seconds(3.4), limit: 1_000_000 });
    const told = new Set<string>();
    const explained = new Map<string, number>();
    for (const event of chronicle.events) {
      told.add(eventWords(event, undefined, context));
      for (const fact of event.facts) {
        told.add(sentenceOf(fact, context));
        const { kind } = fact.fact;
        const times = explained.get(kind) ?? 0;
        explained.set(kind, times + 1);
        if (times >= 12) continue;
        const why = explain(chronicle, { kind: "fact", at: fact.at, sequence: fact.sequence });
        told.add(paragraphOf(present(why, "something that happened").explanation, context));
      }
    }
    expect(explained.size).toBeGreaterThan(5);
    expect([...told].filter(speaksOfLeader)).toEqual([]);
  });

  it("nor do menus, keys and the sides of a partition", () => {
    const store = createViewStore();
    store.setState(plainFacts(noFacts(), leaderlessTrouble));
    const state = store.getState();
    const namesOf = (verb: MenuEntry): readonly string[] => [verb.name, ...(verb.choices ?? []).flatMap(namesOf)];
    const { replicas } = state;
    const verbs = replicas.flatMap((replica) => replicaEntries(replica.replicaId, state, leaderlessTrouble).flat());
    const config = leaderlessTrouble.config.cluster;
    const everybody: readonly Address[] = [...replicaIds(config.replicaCount), ...clientIds(2)];
    const sides = everybody.map((_, at) => outlook(everybody.slice(at), config, replicas));
    const presets = presetsFor({ replicas, clients: state.clients }).map(({ name }) => name);
    const actions = ACTIONS.map((action) => actionName(action, { config: leaderlessTrouble.config }));
    const shown = [...verbs.flatMap(namesOf), ...sides, ...presets, ...actions];
    expect(shown.filter(speaksOfLeader)).toEqual([]);
  });
});
