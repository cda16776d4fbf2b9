// Under any faults, every sent message is counted as delivered, dropped or in flight.
import { expect, it } from "vitest";
import { clientId, replicaId } from "../../../src/base/ids.ts";
import { millis, seconds } from "../../../src/base/units.ts";
import { InlineRun } from "../../../src/model/cluster/inlineRun.ts";
import { DEFAULT_NETWORK } from "../../../src/model/protocol/config/defaults.ts";
import { caseCount } from "../../support/cases.ts";
import { chaosCommands } from "../../support/chaos.ts";
import { checkedRunConfig } from "../../support/checkedRuns.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";

it("counts each copy of a message as sent", () => {
  let copies = 0;
  for (let seed = 1; seed <= caseCount(40, 4); seed += 1) {
    const quality = { ...DEFAULT_NETWORK.quality, loss: 0.05, duplication: 0.2 };
    const config = { ...checkedRunConfig({ seed, replicas: 3 }), network: { ...DEFAULT_NETWORK, quality } };
    const run = new InlineRun(config, tinyDataset);
    const underWay = () => run.state.queue.unordered().filter(({ kind }) => kind === "message");
    const check = () => {
      const { messagesSent, messagesDelivered, messagesDropped } = run.state.counters;
      expect(messagesSent).toBe(messagesDelivered + messagesDropped + underWay().length);
    };
    for (const { at, command } of chaosCommands(seed, { replicaCount: 3, clients: 3, until: seconds(4) })) {
      run.runUntil(at);
      run.command(command);
      check();
    }
    run.command({ kind: "write", client: clientId(1), draft: { kind: "delete", id: "coral" }, to: replicaId(1) });
    run.runFor(millis(1));
    for (const queued of underWay()) {
      if (queued.kind !== "message") continue;
      run.command({ kind: "message", flight: queued.id, action: { kind: "duplicate" } });
      copies += 1;
    }
    check();
    run.runFor(seconds(1));
    check();
  }
  expect(copies).toBeGreaterThan(0);
});
