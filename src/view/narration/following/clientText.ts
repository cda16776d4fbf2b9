/** Says what a client waits for, or what it last did with the followed item. */

import type { ClientId } from "../../../base/ids.ts";
import type { FollowedOperation, ItemRead, ItemWrite } from "../../../model/protocol/following/followedItem.ts";
import { OUTCOME_WORDS } from "../../../model/protocol/requests/outcomes.ts";
import { formatAnswer, formatVersion } from "./versionText.ts";

export interface ClientText {
  readonly action: string;
  readonly warning?: string;
  readonly isWaiting?: boolean;
}

/** This is what the client knows, so a lost write still reads "wrote". */
function describeWrite({ version, outcome }: ItemWrite): ClientText {
  const isDelete = version.payload === undefined;
  const value = formatVersion(version);
  if (outcome === "pending") return { action: isDelete ? "waits to delete" : `waits for ${value}`, isWaiting: true };
  if (outcome === "acknowledged") return { action: isDelete ? "deleted it" : `wrote ${value}` };
  return { action: isDelete ? "delete" : `write ${value}`, warning: OUTCOME_WORDS[outcome] };
}

function describeRead({ outcome, versions, missed }: ItemRead): ClientText {
  if (outcome === "pending") return { action: "waits to read", isWaiting: true };
  if (outcome !== "answered") return { action: "read", warning: OUTCOME_WORDS[outcome] };
  const action = `read ${formatAnswer(versions)}`;
  if (missed === undefined) return { action };
  const missedText = missed.version.payload === undefined ? "missed its delete" : "missed its write";
  return { action, warning: missed.isOwn ? missedText : OUTCOME_WORDS.stale };
}

/** The workload's operations never replace one of the user's. Undefined if the client has not used the item. */
export function describeClientOperation(
  operations: readonly FollowedOperation[],
  clientId: ClientId,
): ClientText | undefined {
  const clientOperations = operations.filter((operation) => operation.clientId === clientId);
  const last = clientOperations.findLast(({ isBackground }) => !isBackground) ?? clientOperations.at(-1);
  return last && (last.kind === "write" ? describeWrite(last) : describeRead(last));
}
