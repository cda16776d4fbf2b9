import { expect, it, vi } from "vitest";
import { lateScript } from "../../src/base/lateScripts.ts";

it("asks again after a failure, and never after a success", async () => {
  const bring = vi.fn().mockRejectedValueOnce(new Error("The network is away.")).mockResolvedValue("map");
  const script = lateScript(bring);
  await expect(script.load()).rejects.toThrow("The network is away.");
  expect(script.loaded).toBeUndefined();
  expect(await Promise.all([script.load(), script.load()])).toEqual(["map", "map"]);
  expect(await script.load()).toBe(script.loaded);
  expect(bring).toHaveBeenCalledTimes(2);
});
