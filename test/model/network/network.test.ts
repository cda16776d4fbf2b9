// The set of links, per-link overrides, partitions and one-way disconnections.
import { describe, expect, it } from "vitest";
import { type Address, clientId, nameOf, replicaId } from "../../../src/base/ids.ts";
import { micros, millis, seconds } from "../../../src/base/units.ts";
import {
  allAddresses,
  createNetwork,
  heal,
  linkKey,
  lookahead,
  type Network,
  partition,
  qualityOf,
  setLinkDisconnected,
} from "../../../src/model/network/network.ts";
import type { NetworkConfig } from "../../../src/model/protocol/config/config.ts";
import { DEFAULT_NETWORK } from "../../../src/model/protocol/config/defaults.ts";

const [r1, r2, r3] = [replicaId(1), replicaId(2), replicaId(3)];
const [c1, c2] = [clientId(1), clientId(2)];

/** The links that carry nothing, by name. */
function cuts(network: Network): readonly string[] {
  return [...network.links.values()]
    .filter(({ isDisconnected }) => isDisconnected)
    .map(({ from, to }) => `${nameOf(from)}>${nameOf(to)}`);
}

function isCut(network: Network, from: Address, to: Address): boolean | undefined {
  return network.links.get(linkKey(from, to))?.isDisconnected;
}

describe("links", () => {
  it("join all replicas with each other and with all clients, each direction for itself", () => {
    const network = createNetwork(1, 3, 2);
    expect(network.links.size).toBe(3 * 2 + 3 * 2 * 2);
    expect(network.links.has(linkKey(c1, c2))).toBe(false);
    expect(allAddresses(3, 2).map(nameOf)).toEqual(["r1", "r2", "r3", "c1", "c2"]);
  });

  it("can override their quality in one direction", () => {
    const slow = { ...DEFAULT_NETWORK.quality, latency: { kind: "constant", value: seconds(1) } } as const;
    const config: NetworkConfig = { ...DEFAULT_NETWORK, overrides: [{ from: r1, to: r2, quality: slow }] };
    expect(qualityOf(config, r1, r2)).toBe(slow);
    expect(qualityOf(config, r2, r1)).toBe(config.quality);
  });

  it("the lookahead is the least of all links, and never below the minimum", () => {
    const at = (value: number) => ({
      ...DEFAULT_NETWORK.quality,
      latency: { kind: "constant", value: micros(value) } as const,
    });
    const config = (value: number): NetworkConfig => ({
      ...DEFAULT_NETWORK,
      overrides: [{ from: r1, to: r2, quality: at(value) }],
    });
    expect(lookahead(DEFAULT_NETWORK)).toBe(millis(10));
    expect(lookahead(config(2_000))).toBe(2_000);
    expect(lookahead(config(0))).toBe(DEFAULT_NETWORK.minimumLatency);
  });
});

describe("partitions and disconnections", () => {
  it("a partition cuts both directions between different groups, and nothing within one", () => {
    const network = createNetwork(1, 3, 1);
    partition(
      network,
      [
        [r1, c1],
        [r2, r3],
      ],
      millis(5),
    );
    expect([isCut(network, r1, r2), isCut(network, r2, r1), isCut(network, r2, c1)]).toEqual([true, true, true]);
    expect([isCut(network, r2, r3), isCut(network, r1, c1)]).toEqual([false, false]);
    expect(network.partitionedAt).toBe(millis(5));
  });

  it("unlisted addresses form one additional group", () => {
    const network = createNetwork(1, 3, 1);
    partition(network, [[r1]], millis(5));
    expect([isCut(network, r2, r3), isCut(network, r2, c1), isCut(network, r1, c1)]).toEqual([false, false, true]);
  });

  it("a new partition replaces the former", () => {
    const network = createNetwork(1, 3, 0);
    partition(network, [[r1]], millis(5));
    partition(network, [[r3]], millis(6));
    expect([isCut(network, r1, r2), isCut(network, r1, r3)]).toEqual([false, true]);
  });

  it("a disconnection is one-way and survives a change of partition", () => {
    const network = createNetwork(1, 3, 0);
    setLinkDisconnected(network, r1, r2, true);
    expect(cuts(network)).toEqual(["r1>r2"]);
    partition(network, [[r3]], millis(5));
    partition(network, [[r1, r2, r3]], millis(6));
    expect(cuts(network)).toEqual(["r1>r2"]);
    setLinkDisconnected(network, r1, r2, false);
    expect(cuts(network)).toEqual([]);
  });

  it("reconnecting a link does not override a partition", () => {
    const network = createNetwork(1, 3, 0);
    partition(network, [[r1]], millis(5));
    setLinkDisconnected(network, r1, r2, false);
    expect(isCut(network, r1, r2)).toBe(true);
  });

  it("healing restores everything", () => {
    const network = createNetwork(1, 3, 2);
    partition(network, [[r1]], millis(5));
    setLinkDisconnected(network, r2, r3, true);
    heal(network);
    expect(cuts(network)).toEqual([]);
    expect(network).toMatchObject({ groups: [], partitionedAt: undefined });
  });
});
