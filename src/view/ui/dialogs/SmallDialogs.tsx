import { useId } from "react";
import { useShallow } from "zustand/react/shallow";
import { withCapital } from "../../../base/wording.ts";
import { type MemberEntry, memberFactsOf, resizeEntry } from "../../page/memberEntries.ts";
import { confirmRun, startRun } from "../../page/runChanges.ts";
import type { RunChange } from "../../store/interfaceState.ts";
import { configForNewRun } from "../../store/roster.ts";
import { OPENING_INSTANT, patchedRun } from "../../store/runChange.ts";
import { servers } from "../../words/wording.ts";
import { useCloseDialog, useServices, useView } from "../appContext.ts";
import { Button } from "../controls/Button.tsx";
import { DialogFrame } from "../controls/DialogFrame.tsx";
import { SeedForm } from "../panels/settings/RunSection.tsx";

export function AboutDialog() {
  return (
    <DialogFrame title="Replicascope">
      <p>
        A replicated vector store that lives in this browser tab, so that you can break it and watch what its search
        loses. Every replica is a program in its own worker; killing one ends that worker, and its memory is gone.
      </p>
      <p>
        A run follows from its seed, its settings and what you do, and from nothing else: the same inputs give the same
        history, and the run hash on the time axis proves it. Nothing leaves your computer.
      </p>
      <p className="note">
        Elections and replication are Raft (Ongaro and Ousterhout 2014). MIT licence. Products and prices are made up.
      </p>
    </DialogFrame>
  );
}

/** The dialog that starts a run with another seed and the same settings. */
export function SeedDialog() {
  const services = useServices();
  const close = useCloseDialog();
  const config = useView(configForNewRun);
  if (config === undefined) return null;
  const start = async (seed: number) => {
    close();
    await startRun(services, patchedRun(config, { seed }), OPENING_INSTANT, `Another run, seed ${seed}.`);
  };
  return (
    <DialogFrame
      title="Another seed"
      description="A new run starts at virtual 5 s with this seed and the settings of now; this one is kept, and Undo brings it back."
    >
      <SeedForm seed={config.seed} onSeed={(seed) => void start(seed)} />
    </DialogFrame>
  );
}

/** One of the ways to another number of servers: a button, and what it does. */
function Way({ name, note, onChoose }: Pick<MemberEntry, "name" | "note"> & { readonly onChoose: () => void }) {
  const id = useId();
  return (
    <div className="rows gap-1 starts">
      <Button aria-describedby={id} onClick={onChoose}>
        {name}
      </Button>
      <p id={id}>{note}</p>
    </div>
  );
}

/** Asks the person before a change that needs another run. The open run can get another number of servers too. */
export function NewRunDialog({ change }: { readonly change: RunChange }) {
  const services = useServices();
  const close = useCloseDialog();
  const facts = useView(useShallow(memberFactsOf));
  const { replicaCount: count, sentence } = change;
  const resize =
    count === undefined ? undefined : resizeEntry(facts, count, services.frames.latest?.replicas.length ?? 0);
  if (count !== undefined && resize !== undefined) {
    const now = () => {
      close();
      void resize.perform(services);
    };
    return (
      <DialogFrame title={`${withCapital(servers(count))}: from when?`}>
        <Way name={resize.name} note={resize.note} onChoose={now} />
        <Way name="From the beginning" note={sentence} onChoose={() => void confirmRun(services, change)} />
      </DialogFrame>
    );
  }
  return (
    <DialogFrame title="Start another run?" description={sentence}>
      <div className="line wrap last">
        <Button onClick={close}>Keep this one</Button>
        <Button kind="main" onClick={() => void confirmRun(services, change)}>
          Start it
        </Button>
      </div>
    </DialogFrame>
  );
}
