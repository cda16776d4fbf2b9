/** Records a run's events without attaching any checkers. */
import type { InlineRun } from "../../src/model/cluster/inlineRun.ts";
import type { ClusterEvent } from "../../src/model/protocol/events/events.ts";

/** Returns an array that grows as the run continues. */
export function recordClusterEvents({ state }: InlineRun): readonly ClusterEvent[] {
  const facts: ClusterEvent[] = [];
  const nothing = () => undefined;
  const fact = (event: ClusterEvent) => void facts.push(event);
  state.observer = { fact, replica: nothing, client: nothing, onSend: nothing, onMessageLost: nothing };
  return facts;
}
