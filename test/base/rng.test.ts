// Seeded random streams are reproducible, independent and uniform.
import { describe, expect, it } from "vitest";
import {
  nextBetween,
  nextChance,
  nextFraction,
  nextUint32,
  randomIntBelow,
  rngStream,
  StreamKind,
} from "../../src/base/rng.ts";

function draws(count: number, ...stream: Parameters<typeof rngStream>): readonly number[] {
  const state = rngStream(...stream);
  return Array.from({ length: count }, () => nextUint32(state));
}

describe("random streams", () => {
  // If these values change, every saved run changes, so MODEL_VERSION must change too.
  it("give known numbers", () => {
    expect(draws(4, 1, StreamKind.replica, 1, 1)).toMatchInlineSnapshot(`
      [
        1800807031,
        3578353062,
        2117867051,
        2243267110,
      ]
    `);
    expect(draws(4, 2026, StreamKind.link, 1, 2)).toMatchInlineSnapshot(`
      [
        457736453,
        2919812848,
        2701750061,
        2767783473,
      ]
    `);
  });

  it("continue identically from a copied state", () => {
    const state = rngStream(7, StreamKind.client, 1);
    nextUint32(state);
    const copy = { ...state };
    expect([nextUint32(copy), nextUint32(copy)]).toEqual([nextUint32(state), nextUint32(state)]);
  });

  it("differ by seed, by kind, by each ordinal, and by the direction of a link", () => {
    const streams = [
      draws(3, 1, StreamKind.replica, 1),
      draws(3, 2, StreamKind.replica, 1),
      draws(3, 1, StreamKind.client, 1),
      draws(3, 1, StreamKind.replica, 2),
      draws(3, 1, StreamKind.link, 1, 2),
      draws(3, 1, StreamKind.link, 2, 1),
      draws(3, 1, StreamKind.workload),
    ];
    expect(new Set(streams.map(String)).size).toBe(streams.length);
  });

  it("never coincide among all links of 50 replicas", () => {
    const first = new Set<string>();
    for (let from = 1; from <= 50; from += 1) {
      for (let to = 1; to <= 50; to += 1) first.add(String(draws(2, 1, StreamKind.link, from, to)));
    }
    expect(first.size).toBe(2_500);
  });

  it("are uniformly distributed", () => {
    const state = rngStream(5, StreamKind.faults);
    const rounds = 20_000;
    let sum = 0;
    let chances = 0;
    const dice = [0, 0, 0, 0, 0, 0];
    for (let round = 0; round < rounds; round += 1) {
      sum += nextFraction(state);
      chances += Number(nextChance(state, 0.3));
      const side = randomIntBelow(state, 6);
      dice[side] = (dice[side] ?? 0) + 1;
    }
    expect(sum / rounds).toBeCloseTo(0.5, 1);
    expect(chances / rounds).toBeCloseTo(0.3, 1);
    for (const count of dice) expect(count / rounds).toBeCloseTo(1 / 6, 1);
  });

  it("stay within their bounds, both included", () => {
    const state = rngStream(5, StreamKind.faults);
    const seen = new Set(Array.from({ length: 500 }, () => nextBetween(state, 3, 6)));
    expect([...seen].sort()).toEqual([3, 4, 5, 6]);
  });

  it("do not advance for a probability of zero", () => {
    const state = rngStream(5, StreamKind.faults);
    const before = { ...state };
    expect(nextChance(state, 0)).toBe(false);
    expect(state).toEqual(before);
  });
});
