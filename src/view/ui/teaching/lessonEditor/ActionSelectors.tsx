import { nameOf, replicaIds } from "../../../../base/ids.ts";
import { hasLeader } from "../../../../model/protocol/config/clusterTraits.ts";
import type { ClusterConfig } from "../../../../model/protocol/config/config.ts";
import type { FileActions } from "../../../../model/protocol/lessons/lessonScenes.ts";
import { SelectField } from "../../shared/controls/SelectField.tsx";

type FileAction = FileActions[number];

interface ActionOption {
  readonly action: FileAction;
  readonly label: string;
}

const MAX_ACTIONS = 4;

const LEADER_MODES: readonly ActionOption[] = [
  { action: { do: "setMode", mode: "async" }, label: "switch to asynchronous" },
  { action: { do: "setMode", mode: "quorum" }, label: "switch to quorum" },
  { action: { do: "setMode", mode: "sync" }, label: "switch to synchronous" },
];

/** The actions that a button in a lesson can have, in the format of a scenario file. */
function listActionOptions(cluster: ClusterConfig): readonly ActionOption[] {
  const names = replicaIds(cluster.replicaCount).map(nameOf);
  const modes = hasLeader(cluster) ? LEADER_MODES : [];
  return [
    ...names.map((replica) => ({ action: { do: "crash", replica }, label: `kill ${replica}` })),
    ...names.map((replica) => ({ action: { do: "restart", replica }, label: `restart ${replica}` })),
    ...names.map((replica) => ({ action: { do: "partition", groups: [[replica]] }, label: `isolate ${replica}` })),
    { action: { do: "heal" }, label: "heal the network" },
    ...modes,
  ];
}

interface ActionSelectorsProps {
  readonly label: string;
  readonly actions: FileActions;
  readonly cluster: ClusterConfig;
  readonly onActions: (actions: FileActions) => void;
}

/** Edits what a lesson's button does, with one dropdown per action and an empty one for adding another. */
export function ActionSelectors({ label, actions, cluster, onActions }: ActionSelectorsProps) {
  const options = listActionOptions(cluster).map((option) => ({ ...option, value: JSON.stringify(option.action) }));
  const shownActions: readonly (FileAction | undefined)[] =
    actions.length < MAX_ACTIONS ? [...actions, undefined] : actions;
  return shownActions.map((action, index) => {
    const value = action === undefined ? "none" : JSON.stringify(action);
    const isCustom = action !== undefined && options.every((option) => option.value !== value);
    const choose = (choice: string) => {
      const next = options.find((option) => option.value === choice);
      if (next !== undefined) onActions([...actions.slice(0, index), next.action, ...actions.slice(index + 1)]);
      else if (choice === "none") onActions(actions.toSpliced(index, 1));
    };
    return (
      <SelectField
        key={index}
        label={index === 0 ? label : "and then"}
        value={value}
        choices={[
          { value: "none", label: index === 0 ? "nothing" : "nothing else" },
          ...(isCustom ? [{ value, label: `from the file: ${String(action.do)}` }] : []),
          ...options,
        ]}
        onChoose={choose}
      />
    );
  });
}
