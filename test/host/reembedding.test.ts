// Checks that switching the embedding model gives the same history and query results inline and over channels.
import { expect, it, onTestFinished } from "vitest";
import { clientIds } from "../../src/base/ids.ts";
import { seconds } from "../../src/base/units.ts";
import { datasetByName, datasetForWorkload } from "../../src/data/datasets/dataset.ts";
import { PortHost } from "../../src/host/portHost.ts";
import { HostedSession } from "../../src/host/session.ts";
import type { ShopEmbedding } from "../../src/model/protocol/config/config.ts";
import { defaultRun } from "../../src/model/protocol/config/defaults.ts";
import type { RunInputs } from "../../src/model/protocol/session.ts";
import { InlineHost } from "../support/inlineHost.ts";
import { ChannelProvider } from "./channelProvider.ts";

it.each<ShopEmbedding>(["letters", "meaning"])(
  "a run that starts with the %s embedding is the same on every host",
  async (embedding) => {
    const { workload, ...config } = defaultRun(3);
    const inputs: RunInputs = {
      config: { ...config, workload: { ...workload, embedding } },
      commands: [{ at: seconds(1), command: { kind: "reembed", clients: clientIds(3), perSecond: 40 } }],
    };
    const asked = datasetForWorkload(inputs.config.workload).items[5]?.drafts[0]?.embedding ?? new Float32Array();
    const told = [new InlineHost(), new PortHost(new ChannelProvider())].map(async (host) => {
      const session = new HostedSession({ host, datasetByName });
      onTestFinished(() => session.close());
      await session.pause();
      await session.open(inputs, seconds(4));
      const { runHash } = await session.query("hashNow");
      const { trueNearest, answers } = await session.query("search", asked, 5);
      return { runHash, truth: trueNearest, answers };
    });
    const [inline, channels] = await Promise.all(told);
    expect(channels).toEqual(inline);
  },
);
