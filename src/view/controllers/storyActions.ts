/** Performs the actions behind the story panel's buttons. */

import type { StoryAction } from "../narration/selectStory.ts";
import { dispatchCommand } from "./dispatchCommand.ts";
import { showDrill } from "./drillNavigation.ts";
import { canShowViolation, showViolation } from "./guarantees/showViolation.ts";
import { afterPreview } from "./lessons/closePreview.ts";
import { notifyOnError } from "./notifyOnError.ts";
import { replayFaultWithQuorum } from "./replication/quorumReplay.ts";
import { setReplicationMode } from "./replication/replicationMode.ts";
import { endScript, restartRun } from "./runLifecycle.ts";
import { previewReplica, setQueryToWrite } from "./search/search.ts";
import type { AppServices } from "./services.ts";
import { seekTo, skipCountdown } from "./timeline/seek.ts";

async function perform(services: AppServices, action: StoryAction): Promise<void> {
  const { session, store } = services;
  switch (action.kind) {
    case "sendCommands":
      await dispatchCommand(services, action.commands[0], {
        ...action,
        extraCommands: action.commands.slice(1),
        resume: "always",
      });
      return;
    case "setMode":
      return await setReplicationMode(services, action.mode);
    case "replayWithQuorum":
      return await replayFaultWithQuorum(services, action.at, action.quorumSize);
    case "search":
      setQueryToWrite(services, action.sequence);
      // The focus stays out of the search field: the space bar would type there, and a phone would show its keyboard.
      return previewReplica(services, action.replicaId);
    case "closePanel":
      return store.getState().closePanel();
    case "why":
      return store.getState().askWhy(action.question);
    case "showViolation": {
      const verdict = store.getState().verdicts.find(({ name }) => name === action.verdict);
      return verdict !== undefined && canShowViolation(verdict) ? await showViolation(services, verdict) : undefined;
    }
    case "open":
      return store.getState().openDialog({ kind: action.dialog });
    case "compareRules":
      return store.getState().openView("rules");
    case "showDiagram":
      return store.getState().openView(action.diagram);
    case "createConflict":
      return await (await import("./leaderless/conflictDemo.ts")).writeTwice(services);
    case "showShard":
      return store.getState().showShard(action.shard);
    case "skip":
      return await skipCountdown(services, action.countdown);
    case "seek":
      return await seekTo(services, action.at);
    case "showDrill":
      return await showDrill(services);
    case "endScript":
      return await endScript(services);
    case "restart":
      return await restartRun(services);
    case "play":
      if (action.rate !== undefined) await session.setPlaybackRate(action.rate);
      return await session.play();
  }
}

/** Performs a story button's action, and shows any error as a notification. */
export async function performStoryAction(services: AppServices, action: StoryAction): Promise<void> {
  await notifyOnError(services, () => afterPreview(services, () => perform(services, action)));
}
