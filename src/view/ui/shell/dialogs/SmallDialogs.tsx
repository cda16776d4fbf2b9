/** The About dialog, the seed dialog, and the confirmation for changes that need a new run. */

import { useId } from "react";
import { useShallow } from "zustand/react/shallow";
import { startConvertedRun } from "../../../controllers/controller/failoverSettings.ts";
import {
  buildResizeItem,
  type MembershipMenuItem,
  selectMembershipMenuState,
} from "../../../controllers/membership/membershipMenu.ts";
import { confirmNewRun } from "../../../controllers/runLifecycle.ts";
import { formatReplicaCount } from "../../../narration/storyPhrases.ts";
import type { RunProposal } from "../../../store/layout/dialogs.ts";
import { configForNewRun } from "../../../store/membership/membershipView.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { DialogFrame } from "../../shared/controls/DialogFrame.tsx";
import { useCloseDialog, useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { SeedForm } from "../panels/settings/RunSection.tsx";

export function AboutDialog() {
  return (
    <DialogFrame title="Replicascope">
      <p>
        Replicascope simulates a replicated vector store in this browser tab, so that you can break it and see how
        search results suffer. Each replica runs in its own worker. Killing a replica ends that worker and erases its
        memory.
      </p>
      <p>
        A run depends only on its seed, its settings and your actions. The same inputs always give the same history,
        which you can check with the run hash on the timeline. Nothing leaves your computer.
      </p>
      <p className="note">
        Elections and replication follow Raft (Ongaro and Ousterhout 2014). MIT licence. The built-in shop is made up.
      </p>
    </DialogFrame>
  );
}

/** The dialog that starts a run with another seed and the same settings. */
export function SeedDialog() {
  const services = useServices();
  const close = useCloseDialog();
  const config = useViewState(configForNewRun);
  if (config === undefined) return null;
  const start = async (seed: number) => {
    close();
    await startConvertedRun(services, (current) => ({ ...current, seed }), `Started a new run with seed ${seed}.`);
  };
  return (
    <DialogFrame
      title="Change seed"
      description="Start a new run with this seed and the current settings. It opens at 5 s. Undo returns to the current run."
    >
      <SeedForm seed={config.seed} onSeed={(seed) => void start(seed)} />
    </DialogFrame>
  );
}

/** One way to change the replica count, with an explanation. */
function ResizeOption({
  name,
  note,
  onChoose,
}: Pick<MembershipMenuItem, "name" | "note"> & { readonly onChoose: () => void }) {
  const id = useId();
  return (
    <div className="stack gap-1 justify-start">
      <Button aria-describedby={id} onClick={onChoose}>
        {name}
      </Button>
      <p id={id}>{note}</p>
    </div>
  );
}

/**
 * Confirms a change that needs a new run. For a new replica count, also offers a membership change in the current run.
 */
export function NewRunDialog({ change }: { readonly change: RunProposal }) {
  const services = useServices();
  const close = useCloseDialog();
  const facts = useViewState(useShallow(selectMembershipMenuState));
  const { replicaCount: count, sentence } = change;
  const resize =
    count === undefined ? undefined : buildResizeItem(facts, count, services.frames.latest?.replicas.length ?? 0);
  if (count !== undefined && resize !== undefined) {
    const startNow = () => {
      close();
      void resize.perform(services);
    };
    return (
      <DialogFrame title={`Change to ${formatReplicaCount(count)}`}>
        <ResizeOption name={resize.name} note={resize.note} onChoose={startNow} />
        <ResizeOption name="From the beginning" note={sentence} onChoose={() => void confirmNewRun(services, change)} />
      </DialogFrame>
    );
  }
  return (
    <DialogFrame title="Start a new run?" description={sentence}>
      <div className="flex wrap push-right">
        <Button onClick={close}>Keep this run</Button>
        <Button kind="main" onClick={() => void confirmNewRun(services, change)}>
          Start new run
        </Button>
      </div>
    </DialogFrame>
  );
}
