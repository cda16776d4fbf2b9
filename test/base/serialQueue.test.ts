// SerialQueue runs async tasks in FIFO order.
import { expect, it } from "vitest";
import { SerialQueue } from "../../src/base/serialQueue.ts";

it("runs one task at a time and continues after a failure", async () => {
  const turns = new SerialQueue();
  const seen: string[] = [];
  const visit = (name: string, fails = false) =>
    turns.enqueue(async () => {
      seen.push(`${name} in`);
      await Promise.resolve();
      seen.push(`${name} out, ${turns.isContended ? "others wait" : "nobody waits"}`);
      if (fails) throw new Error(name);
      return name;
    });
  const results = await Promise.allSettled([visit("a"), visit("b", true), visit("c")]);
  expect(results.map(({ status }) => status)).toEqual(["fulfilled", "rejected", "fulfilled"]);
  expect(seen).toEqual([
    ...["a in", "a out, others wait", "b in"],
    ...["b out, others wait", "c in", "c out, nobody waits"],
  ]);
});
