/** Performs the actions behind the story panel's buttons. */

import type { StoryAction } from "../narration/selectStory.ts";
import { dispatchCommand } from "./dispatchCommand.ts";
import { showDrill } from "./drillNavigation.ts";
import { canShowViolation, showViolation } from "./guarantees/showViolation.ts";
import { intention } from "./intentions/intention.ts";
import { replayFaultWithQuorum } from "./replication/quorumReplay.ts";
import { setReplicationMode } from "./replication/replicationMode.ts";
import { endScript, restartRun } from "./runLifecycle.ts";
import { previewReplica, setQueryToWrite } from "./search/search.ts";
import { seekTo, skipCountdown } from "./timeline/seek.ts";

export const performStoryAction = intention(async (turn, action: StoryAction): Promise<void> => {
  const { run, store } = turn;
  switch (action.kind) {
    case "sendCommands":
      await dispatchCommand(turn, action.commands[0], { ...action, extraCommands: action.commands.slice(1) });
      return;
    case "setMode":
      return await setReplicationMode(turn, action.mode);
    case "replayWithQuorum":
      return await replayFaultWithQuorum(turn, action.at, action.quorumSize);
    case "search":
      setQueryToWrite(turn, action.sequence);
      // The focus stays out of the search field: the space bar would type there, and a phone would show its keyboard.
      return previewReplica(turn, action.replicaId);
    case "closePanel":
      return store.getState().closePanel();
    case "why":
      return store.getState().askWhy(action.question);
    case "showViolation": {
      const verdict = store.getState().verdicts.find(({ name }) => name === action.verdict);
      return verdict !== undefined && canShowViolation(verdict) ? await showViolation(turn, verdict) : undefined;
    }
    case "open":
      return store.getState().openDialog({ kind: action.dialog });
    case "compareRules":
      return store.getState().openView("rules");
    case "showDiagram":
      return store.getState().openView(action.diagram);
    case "createConflict":
      return await (await import("./leaderless/conflictDemo.ts")).writeTwice(turn);
    case "showShard":
      return store.getState().showShard(action.shard);
    case "skip":
      return await skipCountdown(turn, action.countdown);
    case "seek":
      await seekTo(turn, action.at);
      return;
    case "showDrill":
      return await showDrill(turn);
    case "endScript":
      return await endScript(turn);
    case "restart":
      return await restartRun(turn);
    case "play":
      if (action.rate !== undefined) await run.setPlaybackRate(action.rate);
      return await run.play();
  }
});
