/** The item that the user writes, reads and follows. `Layout` says whether it is followed now. */

import type { ClientId } from "../../../base/ids.ts";

export interface FollowingState {
  /** The item of the Write panel and the History view. */
  readonly chosenItem: string | undefined;
  /** The client of the Write panel. It may be a client of an earlier run. */
  readonly chosenClient: ClientId | undefined;
}

export const INITIAL_FOLLOWING_STATE: FollowingState = {
  chosenItem: undefined,
  chosenClient: undefined,
};
