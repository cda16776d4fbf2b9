/** The story beside the backup diagram: delete a category by mistake, and try to get it back. */
import { clientId } from "../../../../base/ids.ts";
import type { BackupOverview } from "../../../../model/protocol/backups/backups.ts";
import { startBadImport } from "../../../controllers/backups/badImport.ts";
import { dispatchCommand } from "../../../controllers/dispatchCommand.ts";
import { type BackupNarration, narrateBackups } from "../../../narration/backups/backupStories.ts";
import { nameItem } from "../../../narration/backups/restoreText.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { DiagramStory } from "../parts/diagramFrame/DiagramStory.tsx";
import { BackupSchedule } from "./BackupSchedule.tsx";
import { RestoreReplicaButton } from "./RestoreReplicaButton.tsx";
import { usePauseToDecide } from "./usePauseToDecide.ts";

function StartButton() {
  const services = useServices();
  return <Button onClick={() => void startBadImport(services)}>Start the example run “A bad import”</Button>;
}

export function UnsupportedStory() {
  return (
    <DiagramStory headline="This cluster cannot take backups." reason="The example run has a cluster that can.">
      <StartButton />
    </DiagramStory>
  );
}

function NextStep({ phase, overview }: Pick<BackupNarration, "phase"> & { readonly overview: BackupOverview }) {
  const services = useServices();
  const { category } = overview;
  if (phase === "deleted" || phase === "spreading")
    return <RestoreReplicaButton overview={overview} isSpreading={phase === "spreading"} />;
  if (phase !== "intact") return null;
  const deleteAll = () => dispatchCommand(services, { kind: "deleteCategory", client: clientId(1), category });
  return (
    <Button kind="main" onClick={() => void deleteAll()}>
      Delete all {nameItem(category)}s
    </Button>
  );
}

export function BackupStory({ overview }: { readonly overview: BackupOverview | undefined }) {
  const isPlaying = useViewState((state) => state.isPlaying);
  usePauseToDecide(overview);
  if (overview === undefined) return <DiagramStory headline="Backups" reason="" />;
  const { phase, ...story } = narrateBackups(overview);
  const notes: Partial<Record<typeof phase, string>> = {
    intact: "Ordinary writes add and remove items, so the count can vary.",
    deleted: isPlaying ? "Every new write adds to the cost of a restore." : "The run is paused while you decide.",
    restored:
      "Replaying the log up to a chosen moment is called point-in-time recovery. A restore replaces the log, so undo it to try another moment.",
  };
  return (
    <DiagramStory {...story} note={notes[phase]}>
      <NextStep phase={phase} overview={overview} />
      <BackupSchedule overview={overview} />
      {phase === "intact" || phase === "spreading" || phase === "deleted" ? null : <StartButton />}
    </DiagramStory>
  );
}
