/** Adjusts which commands count as scripted when one user shares a run and another opens it. */
import type { RunInputs } from "../../model/protocol/session.ts";
import { clearScriptMarks, markAllScripted } from "../scenarios/actions/scriptedCommands.ts";
import type { RunContent } from "./runContent.ts";

function withInputs(content: RunContent, change: (inputs: RunInputs) => RunInputs): RunContent {
  const branches = content.branches.map((branch) => ({ ...branch, inputs: change(branch.inputs) }));
  return { ...content, inputs: change(content.inputs), branches };
}

/** The content of a run for a link or file that is shared: no command is marked as part of a script. */
export function contentToShare(content: RunContent): RunContent {
  return withInputs(content, clearScriptMarks);
}

/** The content of an opened link: all its commands become the script of the run. */
export function contentFromLink(content: RunContent): RunContent {
  return withInputs(content, markAllScripted);
}
