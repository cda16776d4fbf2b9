import { Fragment } from "react";
import { MAX_UI_REPLICAS } from "../../../../model/protocol/config/config.ts";
import { MODE_DISPLAY_ORDER } from "../../../narration/replication/replicationModeText.ts";
import { isShardOverview } from "../../../store/shards/shardSelection.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { ACTIONS } from "../../shared/actions/actions.ts";
import type { Action, ActionGroup } from "../../shared/actions/actionTypes.ts";
import { formatShortcut, getActionName, whyActionUnavailable } from "../../shared/actions/performAction.ts";
import { DialogFrame } from "../../shared/controls/DialogFrame.tsx";
import { SwitchField } from "../../shared/controls/SwitchField.tsx";
import { useEqualViewState, useServices, useViewState } from "../../shared/hooks/appContext.ts";

const groups: readonly ActionGroup[] = ["Time", "Faults", "View", "Run"];

interface KeyRow {
  readonly key: string;
  readonly name: string;
}

/** The `kind` action takes two keys: one opens the cluster menu, and a digit chooses the mode. */
function formatActionShortcut({ id, key = "" }: Action): string {
  return id === "kind" ? `${formatShortcut(key)}, then 1 – ${MODE_DISPLAY_ORDER.length + 1}` : formatShortcut(key);
}

/** The keys that select a replica, or a machine while all shards are shown. */
function selectRow(state: ViewState): KeyRow {
  const machines = isShardOverview(state) ? state.sharded?.machines.length : undefined;
  const count = machines ?? state.membership?.members.voters.at(-1) ?? (state.replicas.length || MAX_UI_REPLICAS);
  const key = `1 – ${Math.min(count, MAX_UI_REPLICAS)}`;
  return { key, name: machines === undefined ? "Select a replica" : "Select a machine" };
}

/** The shortcuts of a group. The keys that select a replica share one row. */
function buildRows(group: ActionGroup, state: ViewState): readonly KeyRow[] {
  const numbers = state.whatIf?.chosen.length ?? 0;
  const nameOf = (action: Action) =>
    action.key === "n" && numbers > 1 ? "Select the other number in the question" : getActionName(action, state);
  const rows = ACTIONS.filter((action) => action.group === group && action.key !== undefined)
    .filter((action) => action.isKeyListed?.(state) !== false && whyActionUnavailable(action, state) === undefined)
    .map((action) => ({ key: formatActionShortcut(action), name: nameOf(action) }));
  return group === "View" ? [...rows, selectRow(state)] : rows;
}

export function ShortcutsDialog() {
  const { store } = useServices();
  const sections = useEqualViewState((state) => groups.map((group) => ({ group, rows: buildRows(group, state) })));
  const hasSingleKeyShortcuts = useViewState((state) => state.hasSingleKeyShortcuts);
  // Focus the dialog rather than the switch, or pressing Space to scroll would disable the shortcuts.
  return (
    <DialogFrame title="Keyboard shortcuts" wide focus="dialog">
      <SwitchField
        label="Single-key shortcuts"
        note="Turn these off if you use speech input or often press keys by accident."
        isOn={hasSingleKeyShortcuts}
        onChange={(isOn) => store.getState().allowSingleKeyShortcuts(isOn)}
      />
      <div className="auto-columns stack gap-4">
        {sections.map(({ group, rows }) => (
          <section key={group}>
            <h3 className="medium bold">{group}</h3>
            <dl className="label-grid stack gap-1">
              {rows.map(({ key, name }) => (
                <Fragment key={key}>
                  <dt>
                    <kbd className="small nowrap">{key}</kbd>
                  </dt>
                  <dd>{name}</dd>
                </Fragment>
              ))}
            </dl>
          </section>
        ))}
      </div>
    </DialogFrame>
  );
}
