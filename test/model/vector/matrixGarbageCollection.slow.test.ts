// A cached search matrix is garbage-collected with the item store that owns it.
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { afterEach, expect, it } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { compileSimdKernel } from "../../../src/host/kernel.ts";
import { installKernels, type KernelFactory, scalarKernel } from "../../../src/model/vector/dotProductKernel.ts";
import { findNearest, forgetMatrix } from "../../../src/model/vector/exactSearch.ts";
import { embeddings, itemWith } from "../../support/vectors.ts";

setFlagsFromString("--expose-gc");
const collect: unknown = runInNewContext("gc");

async function collected(reference: WeakRef<object>): Promise<boolean> {
  if (typeof collect !== "function") throw new TypeError("This engine cannot be asked to collect.");
  for (let turn = 0; turn < 5 && reference.deref() !== undefined; turn += 1) {
    // Dereferencing a WeakRef keeps its target alive until the current task ends.
    await new Promise((resolve) => setTimeout(resolve));
    collect();
  }
  return reference.deref() === undefined;
}

/** Searches under a new owner. Returns the owner and a weak reference to its kernel. */
function searched(make: KernelFactory): { readonly owner: object; readonly kernel: WeakRef<object> } {
  const kernels: WeakRef<object>[] = [];
  installKernels(() => {
    const kernel = make();
    kernels.push(new WeakRef(kernel));
    return kernel;
  });
  const items = embeddings(1, 64, 1_000).map((embedding, at) => itemWith(`i${at}`, embedding));
  const owner = {};
  expect(findNearest(owner, () => items, assertDefined(items[7], "an item").embedding, 1)[0]?.item.id).toBe("i7");
  expect(kernels).toHaveLength(1);
  return { owner, kernel: assertDefined(kernels[0], "a kernel") };
}

/** Like `searched`, but lets the owner become unreachable. */
function searchedOnce(make: KernelFactory): WeakRef<object> {
  return searched(make).kernel;
}

afterEach(() => installKernels(scalarKernel));

it.each([
  ["with SIMD", assertDefined(compileSimdKernel(), "SIMD in this engine")],
  ["in plain script", scalarKernel],
])("the memory of a matrix %s stays while its owner does, and goes with it", async (_, make) => {
  const kept = searched(make);
  expect(await collected(searchedOnce(make))).toBe(true);
  // The same garbage collection spared the kernel whose owner is still reachable.
  expect(kept.kernel.deref()).toBeDefined();
  expect(kept.owner).toEqual({});
});

it("dropping what was derived returns the memory while the owner stays", async () => {
  const { owner, kernel } = searched(scalarKernel);
  forgetMatrix(owner);
  expect(await collected(kernel)).toBe(true);
  expect(owner).toEqual({});
});
