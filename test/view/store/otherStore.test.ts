// The story of one group of servers told in a store of shards, and back.
import { describe, expect, it } from "vitest";
import { clientId, replicaId } from "../../../src/base/ids.ts";
import { seconds } from "../../../src/base/units.ts";
import type { TimedCommand } from "../../../src/model/protocol/commands.ts";
import { defaultRun, MODEL_VERSION } from "../../../src/model/protocol/config.ts";
import { inOneGroup, inShards, whyNotInShards, whyNotRepeated } from "../../../src/view/store/otherStore.ts";

const [r1, r2, r3, m4, m5, m6] = [1, 2, 3, 4, 5, 6].map(replicaId);
if (r1 === undefined || r2 === undefined || r3 === undefined) throw new Error("There are no replicas.");

const commands: readonly TimedCommand[] = [
  { at: seconds(1), command: { kind: "crash", replicaId: r2 } },
  {
    at: seconds(2),
    command: {
      kind: "partition",
      groups: [
        [r1, clientId(1)],
        [r2, r3, clientId(2)],
      ],
    },
  },
  { at: seconds(3), command: { kind: "promote", replicaId: r3 } },
  { at: seconds(4), command: { kind: "message", flight: 7, action: { kind: "drop" } } },
  { at: seconds(9), command: { kind: "heal" } },
];
const inputs = { modelVersion: MODEL_VERSION, config: defaultRun(1), commands };

describe("a story in another store", () => {
  it("does to machines what was done to servers, up to now, and to shard A what is for one copy", () => {
    const told = inShards(inputs, seconds(5));
    expect(told.config.shards).toMatchObject({ count: 6, machines: 6 });
    expect(told.commands).toEqual([
      commands[0],
      {
        at: seconds(2),
        command: {
          kind: "partition",
          groups: [
            [r1, clientId(1)],
            [r2, r3, clientId(2), m4, m5, m6],
          ],
        },
      },
      { ...commands[2], shard: 0 },
    ]);
  });

  it("comes back without what only the other store has", () => {
    const told = inShards(inputs, seconds(5));
    const lost: TimedCommand = { at: seconds(4), command: { kind: "crash", replicaId: replicaId(5) } };
    const back = inOneGroup({ ...told, commands: [...told.commands, lost] }, seconds(5));
    expect(back.config).toEqual(inputs.config);
    expect(back.commands).toEqual(commands.slice(0, 3));
  });

  it("takes a restart of all along both ways, but no change of members", () => {
    const plan = { kind: "restartAll", lasts: seconds(1), caughtUp: true, leaderLast: true, handOver: true } as const;
    const stop: TimedCommand = { at: seconds(2), command: { kind: "cancelOrder" } };
    const restarted = { ...inputs, commands: [{ at: seconds(1), command: plan }, stop] };
    expect(whyNotRepeated(restarted)).toBeUndefined();
    const told = inShards(restarted, seconds(5));
    expect(told.commands).toEqual(restarted.commands);
    const byZone: TimedCommand = { at: seconds(1), command: { ...plan, byZone: true } };
    expect(inOneGroup({ ...told, commands: [byZone, stop] }, seconds(5))).toEqual(restarted);
    const added: TimedCommand = { at: seconds(1), command: { kind: "addReplica" } };
    const grown = { ...inputs, commands: [added, stop] };
    expect(whyNotRepeated(grown)).toMatch(/add or remove servers/);
    expect(inShards(grown, seconds(5))).toEqual({ ...told, commands: [] });
  });

  it("gives a reason where it cannot be told", () => {
    const regions = [{ name: "east", replicas: [r1] }];
    const { config } = inputs;
    expect(whyNotInShards(inputs)).toBeUndefined();
    expect(whyNotInShards({ ...inputs, config: { ...config, cluster: { ...config.cluster, regions } } })).toMatch(
      /regions/,
    );
    const large = { ...config.cluster, replicaCount: 15 };
    expect(whyNotInShards({ ...inputs, config: { ...config, cluster: large } })).toMatch(/up to 9 machines/);
  });
});
