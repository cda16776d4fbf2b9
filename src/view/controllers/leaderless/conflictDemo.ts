/**
 * Demonstrates a write conflict: partitions the network, updates the same product on both sides, and heals after three
 * seconds.
 */
import { nameOf, type ReplicaId } from "../../../base/ids.ts";
import { addTime, type Micros, millis, ZERO } from "../../../base/units.ts";
import { compileButtonActions } from "../../../data/scenarios/lessons/lessonButtons.ts";
import { loadWordTable } from "../../../data/wordVectors/wordTable.ts";
import type { TimedCommand } from "../../../model/protocol/commands.ts";
import type { RunConfig } from "../../../model/protocol/config/config.ts";
import type { FileActions } from "../../../model/protocol/lessons/lessonScenes.ts";
import type { RunInputs } from "../../../model/protocol/session.ts";
import { REAL_RATE } from "../../layout/timeline/playbackSpeeds.ts";
import { CONFLICT_DEMO_PRODUCT } from "../../narration/leaderless/conflictDemoStories.ts";
import type { ClientSummary } from "../../store/runState.ts";
import { intention } from "../intentions/intention.ts";
import { rewriteRun } from "../runLifecycle.ts";
import { getRateToRestore } from "../timeline/playback.ts";

/** The replicas to isolate, and one client on each side of the partition. */
interface Sides {
  readonly isolated: readonly ReplicaId[];
  readonly clients: readonly [inside: ClientSummary, outside: ClientSummary];
}

/**
 * Separates the last region, or else the last replica that has a client, from the rest. The writes conflict only if their
 * coordinators are apart, so a client's side follows its replica and not its region.
 */
function choosePartitionSides({ cluster }: RunConfig, clients: readonly ClientSummary[]): Sides | undefined {
  const region = cluster.regions.length > 1 ? cluster.regions.at(-1)?.replicas : undefined;
  const last = clients.map(({ homeReplica }) => homeReplica).sort((a, b) => b - a)[0];
  const isolated = region ?? (last === undefined ? [] : [last]);
  const inside = clients.find(({ homeReplica }) => isolated.includes(homeReplica));
  const outside = clients.find(({ homeReplica }) => !isolated.includes(homeReplica));
  return inside === undefined || outside === undefined ? undefined : { isolated, clients: [inside, outside] };
}

/** Schedules the partition, both writes and the heal, starting at `at`. The script keeps running. */
function withConflictingWrites(
  inputs: RunInputs,
  at: Micros,
  { isolated, clients: [inside, outside] }: Sides,
): RunInputs {
  const write = ({ clientId }: ClientSummary, { name, text }: (typeof CONFLICT_DEMO_PRODUCT.texts)[number]) => ({
    do: "write",
    client: nameOf(clientId),
    id: CONFLICT_DEMO_PRODUCT.id,
    name,
    text,
  });
  const actions: readonly (readonly [Micros, FileActions[number]])[] = [
    [ZERO, { do: "partition", groups: [isolated.map(nameOf)] }],
    [ZERO, write(outside, CONFLICT_DEMO_PRODUCT.texts[0])],
    [millis(1_500), write(inside, CONFLICT_DEMO_PRODUCT.texts[1])],
    [millis(3_000), { do: "heal" }],
  ];
  const demoCommands = actions.flatMap(([wait, action]) =>
    compileButtonActions([action], inputs.config).map((command): TimedCommand => ({ at: addTime(at, wait), command })),
  );
  const before = inputs.commands.filter((timed) => timed.at <= at);
  const script = inputs.commands.filter((timed) => timed.at > at && timed.script === true);
  return { ...inputs, commands: [...before, ...[...demoCommands, ...script].sort((a, b) => a.at - b.at)] };
}

/** Starts the conflict demonstration at the current time. */
export const writeTwice = intention(async (turn) => {
  const { clients, openView } = turn.store.getState();
  // Semantic embeddings need the word vectors to embed the new descriptions.
  await loadWordTable();
  const isOpen = await rewriteRun(turn, (before, now) => {
    const sides = choosePartitionSides(before.config, clients);
    if (sides === undefined) return "This needs a client on each side of a partition.";
    return {
      inputs: withConflictingWrites(before, now, sides),
      name: "One shoe, two versions",
      rate: getRateToRestore(turn),
      describe: () => "The same shoe is updated on both sides of a three-second partition.",
    };
  });
  if (!isOpen) return;
  openView("stage");
  await turn.run.setPlaybackRate(REAL_RATE);
});
