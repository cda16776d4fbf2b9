/** Conditions and handlers that the records of several topics share. */

import { FEATURE_OF_DIALOG } from "../../../store/featureSupport.ts";
import type { OpenDialog } from "../../../store/layout/dialogs.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import type { ActionRecord } from "./actionTypes.ts";

export const always = () => true;
export const hasConfig = ({ config }: ViewState) => config !== undefined;
export const hasRun = (state: ViewState) => hasConfig(state) && state.runError === undefined;

export function isAnyMachineUp({ sharded }: ViewState): boolean {
  return sharded?.shards.some(({ replicas }) => replicas.some(({ alive }) => alive)) === true;
}

export function opensDialog(dialog: OpenDialog): Pick<ActionRecord, "feature" | "perform"> {
  return { feature: FEATURE_OF_DIALOG[dialog.kind], perform: ({ store }) => store.getState().openDialog(dialog) };
}
