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
  const known = listActionOptions(cluster).map((one) => ({ ...one, value: JSON.stringify(one.action) }));
  const shown: readonly (FileAction | undefined)[] = actions.length < MAX_ACTIONS ? [...actions, undefined] : actions;
  return shown.map((action, at) => {
    const value = action === undefined ? "none" : JSON.stringify(action);
    const isOther = action !== undefined && known.every((one) => one.value !== value);
    const choose = (chosen: string) => {
      const next = known.find((one) => one.value === chosen);
      if (next !== undefined) onActions([...actions.slice(0, at), next.action, ...actions.slice(at + 1)]);
      else if (chosen === "none") onActions(actions.toSpliced(at, 1));
    };
    return (
      <SelectField
        key={at}
        label={at === 0 ? label : "and then"}
        value={value}
        choices={[
          { value: "none", label: at === 0 ? "nothing" : "nothing else" },
          ...(isOther ? [{ value, label: `from the file: ${String(action.do)}` }] : []),
          ...known,
        ]}
        onChoose={choose}
      />
    );
  });
}
