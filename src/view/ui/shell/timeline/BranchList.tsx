/** Lists a run's branches, and lets the user open, rename or delete them. */
import { Pencil } from "lucide-react";
import { useState } from "react";
import { plural } from "../../../../base/formatText.ts";
import { formatClock } from "../../../../base/formatTime.ts";
import { MAX_BRANCHES } from "../../../../model/protocol/session.ts";
import { dropBranch, renameBranch, switchBranch } from "../../../controllers/runLifecycle.ts";
import type { Branch, BranchName } from "../../../store/timeline/branch.ts";
import { DeleteButton } from "../../shared/controls/DeleteButton.tsx";
import { IconButton } from "../../shared/controls/IconButton.tsx";
import { RenameForm } from "../../shared/controls/RenameForm.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";

interface RowProps {
  readonly branch: BranchName | Branch;
  readonly onGo: (() => void) | undefined;
}

/** A branch's subtitle: its command count and the time where the user left it, or "open". */
function describeBranch(branch: BranchName | Branch): string {
  return "inputs" in branch
    ? `${plural(branch.inputs.commands.length, "command")}, at ${formatClock(branch.at)}`
    : "open";
}

function BranchRow({ branch, onGo }: RowProps) {
  const services = useServices();
  const [isRenaming, setRenaming] = useState(false);
  const rename = (name: string | undefined) => {
    setRenaming(false);
    if (name !== undefined) void renameBranch(services, branch.id, name);
  };
  if (isRenaming) {
    return (
      <li className="row gap-1 border-above">
        <RenameForm
          name={branch.name}
          label={`Name of the branch ${branch.name}`}
          className="flex gap-1 grow pad-y-1"
          onDone={rename}
        />
      </li>
    );
  }
  return (
    <li className="row gap-1 border-above" aria-current={onGo === undefined ? "true" : undefined}>
      <button
        type="button"
        className="time-branch-name column small grow min-w-0 text-main rounded pad-y-1 pad-x-1"
        disabled={onGo === undefined}
        onClick={onGo}
      >
        <span className={onGo === undefined ? "strong" : undefined}>{branch.name}</span>
        <span className="muted">{describeBranch(branch)}</span>
      </button>
      <IconButton name={`Rename ${branch.name}`} Icon={Pencil} onClick={() => setRenaming(true)} />
      {onGo === undefined ? null : (
        <DeleteButton itemName={branch.name} onDelete={() => void dropBranch(services, branch.id)} />
      )}
    </li>
  );
}

/** The list of the run's branches, the open one first. `onGo` is called before another branch opens. */
export function BranchList({ onGo }: { readonly onGo: () => void }) {
  const services = useServices();
  const branches = useViewState((state) => state.branches);
  const current = useViewState((state) => state.currentBranch);
  const switchTo = (branch: Branch) => {
    onGo();
    void switchBranch(services, branch);
  };
  return (
    <>
      <ul>
        <BranchRow branch={current} onGo={undefined} />
        {branches.toReversed().map((branch) => (
          <BranchRow key={branch.id} branch={branch} onGo={() => switchTo(branch)} />
        ))}
      </ul>
      <p className="note border-above pad-y-2">
        {branches.length === 0
          ? "Rewind and change something. The original run is kept here as a branch."
          : branches.length >= MAX_BRANCHES
            ? `Up to ${MAX_BRANCHES} branches are kept. A new one replaces the oldest.`
            : "A branch is a seed and a list of commands, so it replays identically every time."}
      </p>
    </>
  );
}
