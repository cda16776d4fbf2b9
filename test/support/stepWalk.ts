// Steps through a whole cluster in a real session, as the page does.
import { onTestFinished } from "vitest";
import { addTime, millis, seconds } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { HostedSession } from "../../src/host/session.ts";
import type { UserCommand } from "../../src/model/protocol/commands.ts";
import type { StepDirection } from "../../src/model/protocol/steps/steps.ts";
import { selectStepStory } from "../../src/view/narration/steps/stepStory.ts";
import { createFrameApplier } from "../../src/view/store/applyFrame.ts";
import { createViewStore } from "../../src/view/store/viewStore.ts";
import { compileInputs } from "./compileInputs.ts";
import { InlineHost } from "./inlineHost.ts";

const MAX_STEPS = 120;

/** `scenario` has the options of a scenario file. The run starts paused at `at`. */
export async function startStepWalk(scenario: object, view: number | "overview" = 0, at = seconds(2)) {
  const session = new HostedSession({ host: new InlineHost(), hostShard: () => new InlineHost(), datasetByName });
  onTestFinished(() => session.close());
  const store = createViewStore();
  const apply = createFrameApplier(store);
  const shard = view === "overview" ? undefined : view;
  await session.pause();
  await session.open(compileInputs({ workload: { clients: 3 }, ...scenario }), at);
  const walk = {
    session,
    store,
    frame: await session.pull(),
    get story() {
      return selectStepStory(store.getState());
    },
    get caption() {
      return `${walk.story?.headline} ${walk.story?.reason}`.trim();
    },
    async look() {
      walk.frame = await session.pull();
      apply({ ...walk.frame, frame: walk.frame, branchPoint: undefined });
    },
    async give(...commands: readonly UserCommand[]) {
      for (const command of commands) await session.command(command);
      await walk.look();
    },
    async wait(milliseconds: number) {
      await session.runTo(addTime(walk.frame.virtualNow, millis(milliseconds)));
      await walk.look();
    },
    async step(direction: StepDirection = "next", messageId?: number) {
      const result = await session.seekStep(direction, { shard, messageId });
      await walk.look();
      return result === "found";
    },
    /** The captions up to the one that matches `last`. */
    async stepUntil(last: RegExp) {
      const captions: string[] = [];
      while (captions.length < MAX_STEPS && (await walk.step())) {
        captions.push(walk.caption);
        if (last.test(walk.caption)) return captions;
      }
      throw new Error(`No step matches ${last}:\n${captions.join("\n")}`);
    },
  };
  apply({ ...walk.frame, frame: walk.frame, branchPoint: undefined });
  if (walk.frame.sharded !== undefined && shard !== undefined) {
    await session.showShard(shard);
    store.getState().showShard(shard);
    await walk.look();
  }
  return walk;
}
