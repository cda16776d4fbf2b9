// Runs the session contract over MessageChannels in one thread. The full contract runs only in the long suite, because
// `test:all` already covers it with real workers.

import { describe } from "vitest";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { PortHost } from "../../src/host/portHost.ts";
import { HostedSession } from "../../src/host/session.ts";
import { caseCount, isLongSuite } from "../support/cases.ts";
import { ChannelProvider } from "./channelProvider.ts";
import { testMembershipChanges } from "./membership.contract.ts";
import { describeSessionContract, type SessionFixture, type SessionFixtureOptions } from "./session.contract.ts";

describe("without threads", () => {
  function subject({ lookahead }: SessionFixtureOptions): Promise<SessionFixture> {
    const supply = new ChannelProvider();
    const host = new PortHost(supply);
    const session = new HostedSession({ host, datasetByName, lookahead });
    return Promise.resolve({
      session,
      machines: () => supply.size,
      callsInFlight: () => Promise.resolve(host.inFlight),
      close: () => session.close(),
    });
  }

  if (isLongSuite) describeSessionContract("over a MessageChannel", subject);
  testMembershipChanges(subject, caseCount(200, 3));
});
