import ImportDialog from "../../files/importVectors/ImportDialog.tsx";
import { StageClusterDialog } from "../../shared/clusterForm/StageClusterDialog.tsx";
import { useViewState } from "../../shared/hooks/appContext.ts";
import { LessonsDialog } from "../../teaching/catalog/LessonsDialog.tsx";
import LessonEditorDialog from "../../teaching/lessonEditor/LessonEditorDialog.tsx";
import ShardScalingDialog from "../../views/cluster/shards/ShardScalingDialog.tsx";
import LogEditorDialog from "../../views/logs/editor/LogEditorDialog.tsx";
import RegionsDialog from "../regions/RegionsDialog.tsx";
import { startImportedRun } from "../share/importedRun.ts";
import SavedRunsDialog from "../share/SavedRunsDialog.tsx";
import ShareDialog from "../share/ShareDialog.tsx";
import BranchDialog from "../timeline/BranchDialog.tsx";
import MetricsDialog from "../timeline/MetricsDialog.tsx";
import { WriteListDialog } from "../writeList/WriteListDialog.tsx";
import DatabasesDialog from "./DatabasesDialog.tsx";
import { GlossaryDialog } from "./GlossaryDialog.tsx";
import { MachineFaultsDialog } from "./MachineFaultsDialog.tsx";
import { PartitionDialog } from "./PartitionDialog.tsx";
import { RandomFaultsDialog } from "./RandomFaultsDialog.tsx";
import { ShortcutsDialog } from "./ShortcutsDialog.tsx";
import { AboutDialog, NewRunDialog, SeedDialog } from "./SmallDialogs.tsx";
import { VerdictsDialog } from "./VerdictsDialog.tsx";

/**
 * Renders the open dialog, if any. A new dialog needs a case here, a `kind` in the view state, and an action that opens
 * it.
 */
export default function Dialogs() {
  const openDialog = useViewState((state) => state.dialog);
  switch (openDialog?.kind) {
    case "keys":
      return <ShortcutsDialog />;
    case "about":
      return <AboutDialog />;
    case "glossary":
      return <GlossaryDialog initialTerm={openDialog.term} />;
    case "seed":
      return <SeedDialog />;
    case "partition":
      return <PartitionDialog />;
    case "regions":
      return <RegionsDialog />;
    case "machine":
      return <MachineFaultsDialog key={openDialog.replicaId} replicaId={openDialog.replicaId} />;
    case "gameDay":
      return <RandomFaultsDialog />;
    case "share":
      return <ShareDialog />;
    case "runs":
      return <SavedRunsDialog />;
    case "load":
      return <ImportDialog request={openDialog.request} startRun={startImportedRun} />;
    case "branches":
      return <BranchDialog />;
    case "values":
      return <MetricsDialog />;
    case "logs":
      return <LogEditorDialog />;
    case "lessons":
      return <LessonsDialog />;
    case "ownLesson":
      return <LessonEditorDialog initialAction={openDialog.first} />;
    case "verdicts":
      return <VerdictsDialog />;
    case "writes":
      return <WriteListDialog list={openDialog.list} />;
    case "databases":
      return <DatabasesDialog />;
    case "cluster":
      return <StageClusterDialog size={openDialog.size} />;
    case "worth":
      return <ShardScalingDialog />;
    case "newRun":
      return <NewRunDialog change={openDialog.change} />;
    // The app loads the command palette separately.
    case "palette":
    case undefined:
      return null;
  }
}
