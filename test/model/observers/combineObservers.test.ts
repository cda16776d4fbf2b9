import { describe, expect, it } from "vitest";
import { ZERO } from "../../../src/base/units.ts";
import { combineObservers, type Observer } from "../../../src/model/observers/combineObservers.ts";

describe("combined observers", () => {
  it("keep their order when they are combined again, and the inner combination stays as it was", () => {
    const heard: string[] = [];
    const listen = (name: string): Observer => ({ onSecond: () => heard.push(name) });
    const inner = combineObservers([listen("b"), {}, listen("c")]);
    const outer = combineObservers([listen("a"), inner, combineObservers([]), combineObservers([listen("d")])]);
    outer.onSecond?.(ZERO);
    inner.onSecond?.(ZERO);
    expect(heard).toEqual(["a", "b", "c", "d", "b", "c"]);
  });
});
