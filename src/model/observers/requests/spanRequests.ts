/** The account of client requests for a part of a run. Requests that are open at its start count as starting then. */
import { assertDefined } from "../../../base/assert.ts";
import { clientSlotOf } from "../../../base/ids.ts";
import type { ClusterState } from "../../cluster/state.ts";
import { REQUEST_KINDS, type RequestEvent } from "../../protocol/requests/requests.ts";
import type { Observer } from "../combineObservers.ts";
import { monitorOf } from "../monitor.ts";
import { createRequestAccount, type RequestAccount, recordRequestEvent, recordWorkload } from "./requestAccount.ts";

export interface SpanRequests {
  readonly account: RequestAccount;
  readonly observer: Observer;
}

/** Starts a new account at the run's present time. */
export function observeSpanRequests(state: ClusterState): SpanRequests {
  const { now: from } = state;
  const { requests: initialAccount, openRequests } = monitorOf(state);
  const account = createRequestAccount(state.config.workload);
  for (const kind of REQUEST_KINDS) {
    for (const { client, counts } of initialAccount[kind]) {
      const startEvent: RequestEvent = { at: from, step: "started", client, kind, startedAt: from };
      for (let remaining = counts.open; remaining > 0; remaining -= 1)
        recordRequestEvent(account, startEvent, state.config.workload);
    }
  }
  const inheritedIds = new Set(openRequests.keys());
  /** A write that timed out before the span joins the account when it is acknowledged or sent again. */
  const adoptEarlierWrite = ({ client, requestId, startedAt }: RequestEvent): void => {
    if (startedAt >= from || requestId === undefined || inheritedIds.has(requestId)) return;
    inheritedIds.add(requestId);
    const stream = assertDefined(account.writes[clientSlotOf(client)], "the client of a write");
    stream.counts.requests += 1;
    stream.counts.failed += 1;
    stream.unknown += 1;
  };
  const observer: Observer = {
    request: (event) => {
      if (event.step === "succeededLate" || event.step === "reopened") adoptEarlierWrite(event);
      recordRequestEvent(account, event, state.config.workload);
    },
    // A command is reported before it takes effect, so this sees a stopped workload before anything restarts it.
    fact: ({ source }) => {
      if (source === "world") recordWorkload(account, state.config.workload);
    },
  };
  return { account, observer };
}
