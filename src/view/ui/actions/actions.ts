/** The registry of user actions, shared by the menus, the command palette and the keyboard shortcuts. */

import type { Action, ActionId, ActionRecord } from "./actionTypes.ts";
import { FAULT_ACTIONS } from "./faultActions.ts";
import { RUN_ACTIONS } from "./runActions.ts";
import { TIME_ACTIONS } from "./timeActions.ts";
import { SELECT_ACTIONS, VIEW_ACTIONS } from "./viewActions.ts";

const RECORDS: Readonly<Record<ActionId, ActionRecord>> = {
  ...TIME_ACTIONS,
  ...FAULT_ACTIONS,
  ...RUN_ACTIONS,
  ...VIEW_ACTIONS,
};

export function actionById(id: ActionId): Action {
  return { id, ...RECORDS[id] };
}

function isActionId(id: string): id is ActionId {
  return id in RECORDS;
}

/** All actions in the order of their records, which the list of keyboard shortcuts follows. */
export const ACTIONS: readonly Action[] = [
  ...Object.keys(RECORDS).filter(isActionId).map(actionById),
  ...SELECT_ACTIONS,
];
