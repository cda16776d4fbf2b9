import { describe, expect, it } from "vitest";
import { assertOwnNamespaces } from "./network.ts";
import { listOverloadSigns } from "./overload.ts";
import { waitFor } from "./waiting.ts";

describe("the signs of an overloaded machine", () => {
  const calm = {
    hadOutageWithoutFault: false,
    hadBadSearchWithoutFault: false,
    keptLeaders: true,
    longestOwnDelayMs: 40,
    longestStepDelayMs: 3,
  };

  it("are absent from a calm run", () => {
    expect(listOverloadSigns(calm)).toEqual([]);
  });

  it.each([
    [{ hadOutageWithoutFault: true }, "writes stalled"],
    [{ hadBadSearchWithoutFault: true }, "a search got no answer"],
    [{ keptLeaders: false }, "the roles changed"],
    [{ longestOwnDelayMs: 900 }, "900 ms"],
    [{ longestStepDelayMs: 300 }, "300 ms late"],
  ])("include %j", (seen, sign) => {
    expect(listOverloadSigns({ ...calm, ...seen })).toEqual([expect.stringContaining(sign)]);
  });
});

describe("a run", () => {
  it("refuses to start outside its own namespaces", () => {
    expect(assertOwnNamespaces).toThrow("needs namespaces of its own");
  });

  it("says what it waited for, and why that failed", async () => {
    await expect(waitFor("a leader", 0.01, () => Promise.reject(new Error("refused")))).rejects.toThrow(
      /Timed out after 0\.01 s while waiting for a leader\. The last error was: refused/,
    );
  });
});
