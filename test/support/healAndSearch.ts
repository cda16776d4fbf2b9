/** Heals a partitioned leaderless cluster, and checks what its clients find afterwards. */
import type { ClientId } from "../../src/base/ids.ts";
import { addTime, seconds } from "../../src/base/units.ts";
import type { Run } from "../../src/model/cluster/run.ts";
import type { ClusterConfig } from "../../src/model/protocol/config/config.ts";
import { leaderlessConfigOf } from "../../src/model/protocol/config/effectiveConfig.ts";
import type { Embedding, Neighbour } from "../../src/model/protocol/item.ts";
import type { ConflictRule } from "../../src/model/protocol/leaderless/leaderless.ts";

function settingsWith({ cluster }: { readonly cluster: ClusterConfig }, conflictRule: ConflictRule) {
  return { ...leaderlessConfigOf(cluster), conflictRule };
}

/** Sets the conflict rule, heals the partition and runs for ten seconds so that the replicas converge. */
export function healWithRule(run: Run, rule: ConflictRule): void {
  run.applyCommand({ command: { kind: "setLeaderless", settings: settingsWith(run.state.config, rule) } });
  run.applyCommand({ command: { kind: "heal" } });
  run.runUntil(addTime(run.at, seconds(10)));
}

/** The search results that `client` receives, best first. */
export function searchAsClient(run: Run, client: ClientId, { values }: Embedding): readonly Neighbour[] {
  const answers: (readonly Neighbour[])[] = [];
  const ignore = () => undefined;
  run.state.observer = {
    ...{ replica: ignore, client: ignore, onMessageLost: ignore, fact: ignore },
    onSend: ({ message, to }) => {
      if (to !== client || message.kind !== "clientReply" || message.answer.kind !== "answered") return;
      const { answer } = message.answer;
      if (answer.kind === "neighbours") answers.push(answer.neighbours);
    },
  };
  run.applyCommand({ command: { kind: "search", client, values, k: run.state.config.workload.k } });
  run.runUntil(addTime(run.at, seconds(1)));
  run.state.observer = undefined;
  return answers[0] ?? [];
}
