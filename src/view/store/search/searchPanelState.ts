/** What the search panel shows for the query. */

import type { ClientId, ReplicaId } from "../../../base/ids.ts";
import type { Micros } from "../../../base/units.ts";
import type { Item, ItemPayload } from "../../../model/protocol/item.ts";
import type { RequestId } from "../../../model/protocol/replication/log.ts";
import type { MergedItems } from "../../../model/protocol/shards/shardSearch.ts";
import type { MergedAnswer } from "../../../model/protocol/shards/shards.ts";

export interface SentSearchState {
  readonly clientId: ClientId;
  readonly at: Micros;
  /** Tells apart the searches that a client sent while the run was paused. Defaults to the last of them. */
  readonly requestId?: RequestId;
  readonly label: string;
  /** With shards, the answer once it is complete. It is kept here because frames have only the last few. */
  readonly answer?: MergedAnswer | undefined;
  readonly items?: MergedItems | undefined;
}

export interface SearchPanelState {
  /** The text that becomes the query once it has been embedded. */
  readonly pendingText?: string | undefined;
  readonly page: "results" | "options" | "item";
  /** The searching client. Defaults to the first one. */
  readonly clientId?: ClientId | undefined;
  /** The replica whose own data is shown instead of the answer that the client would get. */
  readonly replicaId?: ReplicaId | undefined;
  /** The request that replaces the preview. */
  readonly sent?: SentSearchState | undefined;
  /** The subject of the page "item", in the version that was chosen. Defaults to the first item. */
  readonly item?: Item | undefined;
  /** Set if a lesson opened the search. It first hides the marks, to show the answer as the client sees it. */
  readonly lesson?: { readonly hidesMarks: boolean };
  /** The product that a lesson asks about, as this client wrote it. The panel shows a gap if the results omit it. */
  readonly sought?: { readonly id: string; readonly payload: ItemPayload; readonly note: string } | undefined;
}

/** Why the open result has its rank. */
export interface ResultStory {
  readonly headline: string;
  readonly reason: string;
  readonly isWrong: boolean;
}

export const INITIAL_SEARCH: SearchPanelState = { page: "results" };
