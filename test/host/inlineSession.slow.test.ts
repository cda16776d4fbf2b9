// Runs the session contract with replicas in the calling thread.
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { HostedSession } from "../../src/host/session.ts";
import { InlineHost } from "../support/inlineHost.ts";
import { describeSessionContract } from "./session.contract.ts";

describeSessionContract("in the calling thread", ({ lookahead }) => {
  const host = new InlineHost();
  const session = new HostedSession({ host, datasetByName, lookahead });
  return Promise.resolve({
    session,
    machines: () => host.running().length,
    callsInFlight: () => Promise.resolve(0),
    close: () => session.close(),
  });
});
