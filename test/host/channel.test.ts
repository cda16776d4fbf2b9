// The acceptance suite of sessions over replicas behind a bare MessageChannel: everything that a worker is, but the thread.
// Every commit runs the suite in real workers, so this is for the long run.

import { describe } from "vitest";
import { datasetByName } from "../../src/data/dataset.ts";
import { PortHost } from "../../src/host/portHost.ts";
import { HostedSession } from "../../src/host/session.ts";
import { cases, everyCase } from "../support/cases.ts";
import { itFollowsChanges } from "./changingMembers.contract.ts";
import { ChannelSupply } from "./channels.ts";
import { describeSession, type Subject, type SubjectOptions } from "./session.contract.ts";

describe("without threads", () => {
  function subject({ lookahead }: SubjectOptions): Promise<Subject> {
    const supply = new ChannelSupply();
    const host = new PortHost(supply);
    const session = new HostedSession({ host, datasetByName, lookahead });
    return Promise.resolve({
      session,
      machines: () => supply.size,
      callsInFlight: () => Promise.resolve(host.inFlight),
      close: () => session.close(),
    });
  }

  if (everyCase) describeSession("over a MessageChannel", subject);
  itFollowsChanges(subject, cases(200, 3));
});
