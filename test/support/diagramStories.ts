// Runs that lecturers draw on a board, and the message diagrams that the page makes of them.
import { assertDefined } from "../../src/base/assert.ts";
import { micros } from "../../src/base/units.ts";
import type { WrittenChronicle } from "../../src/model/history/chronicleJob.ts";
import type { ClusterSession, RunInputs } from "../../src/model/protocol/session.ts";
import { assembleDiagram } from "../../src/view/narration/messageDiagram/assembleDiagram.ts";
import { selectChronicleSteps } from "../../src/view/narration/messageDiagram/chronicleSelection.ts";
import { selectItemSteps } from "../../src/view/narration/messageDiagram/itemSelection.ts";
import { compileInputs } from "./compileInputs.ts";

export const STORY_ITEM = "p-043";

export const write = (at: string, priceCents = 14_900, client = "c1") => ({
  ...{ at, do: "write", client, id: STORY_ITEM, priceCents },
  name: "Hearth insulated rain jacket",
});
export const read = (at: string, client: string, to: string) => ({ at, do: "read", client, id: STORY_ITEM, to });

export function compileStory(cluster: object, actions: readonly object[], rest: object = {}): RunInputs {
  return compileInputs({
    seed: 47,
    cluster: { replicas: 3, ...cluster },
    network: { latency: { uniform: ["10ms", "16ms"] } },
    workload: { clients: 3, writesPerSecond: 0, readsPerSecond: 0, searchesPerSecond: 0 },
    actions,
    until: "20s",
    ...rest,
  });
}

const WITHOUT_BACKGROUND_REPAIR = { hintedHandoff: false, antiEntropy: false };

export const STORIES = {
  quorumWrite: compileStory({ mode: "quorum", writeQuorum: 2 }, [write("2s")]),
  staleRead: compileStory({ mode: "async" }, [
    { at: "1.6s", do: "link", from: "r1", to: "r3", latency: { constant: "130ms" } },
    write("2s"),
    read("2.035s", "c2", "r2"),
    read("2.07s", "c2", "r3"),
  ]),
  readRepair: compileStory(
    { mode: "leaderless", writeQuorum: 2, readQuorum: 2, leaderless: WITHOUT_BACKGROUND_REPAIR },
    [
      { at: "1.9s", do: "crash", replica: "r3", silent: true },
      write("2s"),
      { at: "2.5s", do: "restart", replica: "r3" },
      read("3s", "c3", "r3"),
    ],
  ),
  lostWrite: compileStory({ mode: "async" }, [
    { at: "1.99s", do: "partition", groups: [["r1", "c1"]] },
    write("2s"),
    { at: "3s", do: "heal" },
    read("3.5s", "c1", "r1"),
  ]),
  refusedVote: compileStory({ mode: "quorum", leader: "r1" }, [
    { at: "1.9s", do: "crash", replica: "r3" },
    write("2s"),
    { at: "2.2s", do: "crash", replica: "r1" },
    { at: "2.21s", do: "restart", replica: "r3" },
    { at: "2.22s", do: "timeOut", replica: "r3" },
  ]),
  controllerFailover: compileStory({ mode: "sync", controller: {} }, [{ at: "2s", do: "crash", replica: "r1" }]),
};

const CONTEXT = { itemName: () => undefined, leaderships: [] };

/** The diagram of everything in a chronicle. */
export function drawChronicle(chronicle: WrittenChronicle, { config }: RunInputs, limit = 150, showsRoutine = false) {
  const pinned = { events: new Set<number>(), messages: new Set<number>() };
  const options = { now: micros(chronicle.to - 1), limit, showsRoutine, pinned, context: CONTEXT };
  return assembleDiagram(selectChronicleSteps(chronicle, options), config);
}

/** The diagram of the story's item at the session's playhead; undefined before its first step. */
export async function drawItem(session: ClusterSession, { config }: RunInputs, limit = 150) {
  let frame = await session.pull(STORY_ITEM);
  while (frame.followedItem === undefined) frame = await session.pull(STORY_ITEM);
  const steps = await session.query("itemSteps", { id: STORY_ITEM, limit });
  const selection = selectItemSteps(steps, assertDefined(frame.followedItem, "the item"), CONTEXT);
  return selection && assembleDiagram(selection, config);
}
