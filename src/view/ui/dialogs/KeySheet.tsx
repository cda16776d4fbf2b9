import { Fragment } from "react";
import { MAX_INTERFACE_REPLICAS } from "../../../model/protocol/config.ts";
import { showsShards } from "../../store/shownShard.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { KINDS } from "../../words/kinds.ts";
import { ACTIONS, type Action, type ActionGroup } from "../actions.ts";
import { useEqualView, useServices, useView } from "../appContext.ts";
import { DialogFrame } from "../controls/DialogFrame.tsx";
import { SwitchField } from "../controls/SwitchField.tsx";
import { actionName, isOffered, keyLabel } from "../performAction.ts";

const groups: readonly ActionGroup[] = ["Time", "Break and mend", "Look", "Run"];

interface KeyRow {
  readonly key: string;
  readonly name: string;
}

function isSelecting({ id }: Action): boolean {
  return id.startsWith("select-");
}

/**
 * The keyboard shortcut of an action as text. The action `kind` opens a list, in which a digit then chooses a kind of
 * store.
 */
function keyOf({ id, key = "" }: Action): string {
  return id === "kind" ? `${keyLabel(key)}, then 1 – ${KINDS.length + 1}` : keyLabel(key);
}

/** The keys that select a replica, or a machine while all shards are shown. */
function selectRow(shown: ViewState): KeyRow {
  const machines = showsShards(shown) ? shown.store?.machines.length : undefined;
  const count =
    machines ?? shown.group?.members.voters.at(-1) ?? shown.config?.cluster.replicaCount ?? MAX_INTERFACE_REPLICAS;
  const key = `1 – ${Math.min(count, MAX_INTERFACE_REPLICAS)}`;
  return { key, name: machines === undefined ? "Select a replica" : "Select a machine" };
}

/** The shortcuts of a group. The keys that select a replica share one row. */
function rowsOf(group: ActionGroup, shown: ViewState): readonly KeyRow[] {
  const numbers = shown.dragging?.chosen.length ?? 0;
  // These shortcuts exist only in the picture of all shards, and only while a question has numbers.
  const isThere = ({ id }: Action) =>
    id === "less" || id === "more" ? numbers > 0 : id !== "suppose" || showsShards(shown);
  const nameOf = (action: Action) =>
    action.key === "n" && numbers > 1 ? "Take the other number in the question" : actionName(action, shown);
  const rows = ACTIONS.filter((action) => action.group === group && action.key !== undefined)
    .filter((action) => !isSelecting(action) && isThere(action) && isOffered(action, shown))
    .map((action) => ({ key: keyOf(action), name: nameOf(action) }));
  return group === "Look" ? [...rows, selectRow(shown)] : rows;
}

/** The list of all keyboard shortcuts. */
export function KeySheet() {
  const { store } = useServices();
  const sections = useEqualView((state) => groups.map((group) => ({ group, rows: rowsOf(group, state) })));
  const singleKeys = useView((state) => state.singleKeys);
  // With the focus on the switch, Space would turn the keys off for somebody who only wants to read on.
  return (
    <DialogFrame title="Keys" wide focus="dialog">
      <SwitchField
        label="Single keys"
        note="Without them, letters, digits and signs do nothing by themselves. That helps people who speak to the computer, or press keys by chance."
        on={singleKeys}
        onChange={(on) => store.setState({ singleKeys: on })}
      />
      <div className="columns rows gap-4">
        {sections.map(({ group, rows }) => (
          <section key={group}>
            <h3 className="medium bold">{group}</h3>
            <dl className="pairs rows gap-1">
              {rows.map(({ key, name }) => (
                <Fragment key={key}>
                  <dt>
                    <kbd className="small unbroken">{key}</kbd>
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
