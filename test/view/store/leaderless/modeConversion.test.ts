// Converting a run between leader-based and leaderless modes preserves fault targets and is reversible.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { replicaId } from "../../../../src/base/ids.ts";
import { type Micros, seconds } from "../../../../src/base/units.ts";
import { toRecordedCommand } from "../../../../src/model/cluster/commandTargets.ts";
import { InlineRun } from "../../../../src/model/cluster/inlineRun.ts";
import { replay } from "../../../../src/model/history/replay.ts";
import type { TimedCommand } from "../../../../src/model/protocol/commands.ts";
import type { RunConfig } from "../../../../src/model/protocol/config/config.ts";
import { defaultRun } from "../../../../src/model/protocol/config/defaults.ts";
import type { ClusterEvent } from "../../../../src/model/protocol/events/events.ts";
import { DEFAULT_LEADERLESS } from "../../../../src/model/protocol/leaderless/leaderless.ts";
import type { RunInputs } from "../../../../src/model/protocol/session.ts";
import { convertRunToMode } from "../../../../src/view/store/leaderless/modeConversion.ts";
import { caseCount } from "../../../support/cases.ts";
import { chaosCommands } from "../../../support/chaos.ts";
import { recordClusterEvents } from "../../../support/recordEvents.ts";
import { tinyDataset } from "../../../support/tinyDataset.ts";

const END = seconds(20);

/** Runs to the end and returns the events and recorded inputs. */
function runToEnd(config: RunConfig, commands: readonly TimedCommand[], byHand: boolean) {
  const run = new InlineRun(config, tinyDataset);
  const facts = recordClusterEvents(run);
  const written: TimedCommand[] = [];
  for (const timed of commands) {
    run.runUntil(timed.at);
    const { at, command } = timed;
    const isPersonal = byHand && command.kind !== "aimed" && command.kind !== "leftOut";
    const given = isPersonal ? toRecordedCommand(run.state, command) : command;
    written.push(isPersonal ? { at, command: given } : timed);
    run.command(given);
  }
  run.runUntil(END);
  const inputs: RunInputs = { config, commands: written };
  return { facts, inputs, hash: run.hash() };
}

/** Lists which replica each command targeted, except leadership transfers, which do not apply without a leader. */
function hits(facts: readonly ClusterEvent[]) {
  return facts.flatMap(({ at, fact }) =>
    fact.kind === "commandDone" && "replicaId" in fact.command && fact.command.kind !== "transfer"
      ? [{ at, kind: fact.command.kind, replicaId: fact.command.replicaId }]
      : [],
  );
}

const killing = (at: Micros, label: number, script?: true): TimedCommand => ({
  at,
  command: { kind: "aimed", aim: "leader", label, verb: { kind: "crash" } },
  ...(script === undefined ? {} : { script }),
});

describe("converting a run to the other kind of cluster", () => {
  it("targets the same replicas, and converts back to the original run", async () => {
    let gestures = 0;
    const property = fc.property(fc.integer({ min: 1, max: 10_000 }), (seed) => {
      const chaos = chaosCommands(seed, { replicaCount: 3, clients: 3, until: seconds(18) });
      const led = runToEnd(defaultRun(seed), chaos, true);
      gestures += led.inputs.commands.filter(({ command }) => command.kind === "aimed").length;
      const inputs = convertRunToMode("leaderless", led.inputs, END, led.facts);
      const unled = runToEnd(inputs.config, inputs.commands, false);
      expect(hits(unled.facts)).toEqual(hits(led.facts));
      const back = convertRunToMode("quorum", inputs, END, unled.facts);
      expect(replay(back, tinyDataset, END).hash()).toBe(led.hash);
    });
    await fc.assert(property, { numRuns: caseCount(6, 1) });
    expect(gestures).toBeGreaterThan(0);
  });

  it('resolves a scripted "leader" target from the event feed', () => {
    const script = [killing(seconds(5), 1, true), killing(seconds(25), 2, true)];
    const led = runToEnd(defaultRun(1), script.slice(0, 1), false);
    const inputs = convertRunToMode("leaderless", { ...led.inputs, commands: script }, seconds(20), led.facts);
    const [hit] = hits(led.facts);
    expect(hit).toBeDefined();
    expect(inputs.commands[0]?.command).toMatchObject({ aim: "leader", was: hit?.replicaId });
    // A future command has no resolved target yet.
    expect(inputs.commands[1]).toEqual(script[1]);
  });

  it("keeps the chosen mode and drops only the user's future commands", () => {
    const config = defaultRun(1);
    const mode = { kind: "setMode", mode: "asynchronous" } as const;
    const commands: readonly TimedCommand[] = [
      { at: seconds(2), command: mode },
      { at: seconds(3), command: { kind: "setQuorum", writeQuorum: 3, readQuorum: 1 } },
      { at: seconds(8), command: { kind: "heal" } },
      { at: seconds(9), command: mode, script: true },
    ];
    const inputs = convertRunToMode("leaderless", { config, commands }, seconds(5), []);
    expect(inputs.commands.map(({ at }) => at)).toEqual([seconds(2), seconds(3), seconds(9)]);
    const run = replay(inputs, tinyDataset, END);
    expect(run.state.config.cluster).toMatchObject({ mode: "leaderless", writeQuorum: 3, readQuorum: 1 });
    const back = replay(convertRunToMode("synchronous", inputs, END, []), tinyDataset, END);
    expect(back.state.config.cluster).toMatchObject({ mode: "synchronous", writeQuorum: 3, readQuorum: 1 });
  });

  it("falls back to global quorums if a region is too small for W or R", () => {
    const config = defaultRun(1);
    const regions = [
      { name: "Here", replicas: [replicaId(1), replicaId(2)] },
      { name: "There", replicas: [replicaId(3)] },
    ];
    const leaderless = { ...DEFAULT_LEADERLESS, quorumOf: "region" } as const;
    const quorumOf = (quorum: number, later: number) => {
      const cluster = { ...config.cluster, regions, leaderless, writeQuorum: quorum, readQuorum: quorum };
      const command = { kind: "setQuorum", writeQuorum: later, readQuorum: 1 } as const;
      const commands = [{ at: seconds(1), command }];
      const inputs = { config: { ...config, cluster }, commands };
      return convertRunToMode("leaderless", inputs, END, []).config.cluster.leaderless?.quorumOf;
    };
    expect([quorumOf(1, 1), quorumOf(2, 1), quorumOf(1, 2)]).toEqual(["region", "all", "all"]);
  });
});
