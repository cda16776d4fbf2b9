/** The registry of user actions, shared by the menus, the command palette and the keyboard shortcuts. */

import { assertDefined } from "../../../../base/assert.ts";
import { VIEW_NAMES } from "../../../store/views.ts";
import type { Action, ActionId, ActionRecord, RecordId } from "./actionTypes.ts";
import { FAULT_ACTIONS } from "./faultActions.ts";
import { getViewAction } from "./mainViewActions.ts";
import { RUN_ACTIONS } from "./runActions.ts";
import { TIME_ACTIONS } from "./timeActions.ts";
import { SELECT_ACTIONS, VIEW_ACTIONS } from "./viewActions.ts";

const RECORDS: Readonly<Record<RecordId, ActionRecord>> = {
  ...TIME_ACTIONS,
  ...FAULT_ACTIONS,
  ...RUN_ACTIONS,
  ...VIEW_ACTIONS,
};

function isRecordId(id: string): id is RecordId {
  return id in RECORDS;
}

/** All actions in the order of their records, which the list of keyboard shortcuts follows. */
export const ACTIONS: readonly Action[] = [
  ...Object.keys(RECORDS)
    .filter(isRecordId)
    .map((id) => ({ id, ...RECORDS[id] })),
  ...VIEW_NAMES.map(getViewAction),
  ...SELECT_ACTIONS,
];

export function actionById(id: ActionId): Action {
  return assertDefined(
    ACTIONS.find((action) => action.id === id),
    `the action ${id}`,
  );
}
