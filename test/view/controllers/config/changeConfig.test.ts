// Two configuration changes in quick succession both take effect, even before the UI has seen the first.
import { describe, expect, it } from "vitest";
import { submitConfigChange } from "../../../../src/view/controllers/config/changeConfig.ts";
import { createHeadlessPage } from "../../../support/headlessPage.ts";

describe("a configuration change", () => {
  it("builds on the previous change, not on the displayed configuration", async () => {
    const services = await createHeadlessPage();
    const before = (await services.session.inputs()).inputs.config.workload;
    const writes = submitConfigChange(services, ({ workload: { readsPerSecond, searchesPerSecond } }) => ({
      kind: "setRates",
      rates: { readsPerSecond, searchesPerSecond, writesPerSecond: 11 },
    }));
    const searches = submitConfigChange(services, ({ workload: { readsPerSecond, writesPerSecond } }) => ({
      kind: "setRates",
      rates: { readsPerSecond, writesPerSecond, searchesPerSecond: 7 },
    }));
    await Promise.all([writes, searches]);
    expect(services.store.getState().config?.workload).toMatchObject({
      readsPerSecond: before?.readsPerSecond,
      writesPerSecond: 11,
      searchesPerSecond: 7,
    });
  });

  it("returns its error when rejected and does not block later changes", async () => {
    const services = await createHeadlessPage();
    const refused = submitConfigChange(services, () => ({ kind: "setQuorum", writeQuorum: 99, readQuorum: 1 }));
    const unasked = submitConfigChange(services, () => "not like this");
    const nothing = submitConfigChange(services, () => undefined);
    const taken = submitConfigChange(services, () => ({ kind: "setQuorum", writeQuorum: 3, readQuorum: 1 }));
    await Promise.all([refused, unasked, nothing, taken]);
    expect(await refused).toMatch(/\w/);
    expect(await unasked).toBe("not like this");
    expect(await nothing).toBeUndefined();
    expect(await taken).toBeUndefined();
    expect(services.store.getState().config?.cluster).toMatchObject({ writeQuorum: 3, readQuorum: 1 });
  });
});
