// Two configuration changes in quick succession both take effect, even before the UI has seen the first.
import { describe, expect, it, onTestFinished } from "vitest";
import { datasetByName } from "../../../../src/data/datasets/dataset.ts";
import { defaultInputs, FIRST_RUN_START_TIME } from "../../../../src/host/firstRun.ts";
import { HostedSession } from "../../../../src/host/session.ts";
import { submitConfigChange } from "../../../../src/view/controllers/config/changeConfig.ts";
import { FrameSource } from "../../../../src/view/store/frameSource.ts";
import { createViewStore } from "../../../../src/view/store/viewStore.ts";
import type { AppServices } from "../../../../src/view/ui/shared/hooks/appContext.ts";
import { InlineHost } from "../../../support/inlineHost.ts";
import { inlineServices } from "../../../support/inlineServices.ts";

async function aPage() {
  const session = new HostedSession({ host: new InlineHost(), datasetByName });
  onTestFinished(() => session.close());
  await session.pause();
  await session.open(defaultInputs(), FIRST_RUN_START_TIME);
  const frames = new FrameSource();
  frames.publish(await session.pull());
  const readFileInWorker: AppServices["readFileInWorker"] = () => {
    throw new Error("nothing is read here");
  };
  const services: AppServices = {
    session,
    frames,
    store: createViewStore(),
    ...inlineServices,
    readFileInWorker,
  };
  const pictures = async (until: Promise<unknown>) => {
    let isDone = false;
    const done = until.finally(() => {
      isDone = true;
    });
    while (!isDone) frames.publish(await session.pull());
    await done;
  };
  return { services, session, pictures };
}

describe("a configuration change", () => {
  it("builds on the previous change, not on the displayed configuration", async () => {
    const { services, session, pictures } = await aPage();
    const before = services.frames.latest?.config.workload;
    const writes = submitConfigChange(services, ({ workload: { readsPerSecond, searchesPerSecond } }) => ({
      kind: "setRates",
      rates: { readsPerSecond, searchesPerSecond, writesPerSecond: 11 },
    }));
    const searches = submitConfigChange(services, ({ workload: { readsPerSecond, writesPerSecond } }) => ({
      kind: "setRates",
      rates: { readsPerSecond, writesPerSecond, searchesPerSecond: 7 },
    }));
    await pictures(Promise.all([writes, searches]));
    expect((await session.pull()).config.workload).toMatchObject({
      readsPerSecond: before?.readsPerSecond,
      writesPerSecond: 11,
      searchesPerSecond: 7,
    });
  });

  it("returns its error when rejected and does not block later changes", async () => {
    const { services, session, pictures } = await aPage();
    const refused = submitConfigChange(services, () => ({ kind: "setQuorum", writeQuorum: 99, readQuorum: 1 }));
    const unasked = submitConfigChange(services, () => "not like this");
    const nothing = submitConfigChange(services, () => undefined);
    const taken = submitConfigChange(services, () => ({ kind: "setQuorum", writeQuorum: 3, readQuorum: 1 }));
    await pictures(Promise.all([refused, unasked, nothing, taken]));
    expect(await refused).toMatch(/\w/);
    expect(await unasked).toBe("not like this");
    expect(await nothing).toBeUndefined();
    expect(await taken).toBeUndefined();
    expect((await session.pull()).config.cluster).toMatchObject({ writeQuorum: 3, readQuorum: 1 });
  });
});
