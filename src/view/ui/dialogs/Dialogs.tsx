import { showsShards } from "../../store/shownShard.ts";
import { useView } from "../appContext.ts";
import CompareDialog from "../compare/CompareDialog.tsx";
import OwnLessonDialog from "../editor/OwnLessonDialog.tsx";
import LoadDialog from "../load/LoadDialog.tsx";
import AnswersDialog from "../panels/search/AnswersDialog.tsx";
import RegionsDialog from "../regions/RegionsDialog.tsx";
import WorthDialog from "../shards/WorthDialog.tsx";
import RunsDialog from "../share/RunsDialog.tsx";
import ShareDialog from "../share/ShareDialog.tsx";
import BranchDialog from "../time/BranchDialog.tsx";
import ValuesDialog from "../time/ValuesDialog.tsx";
import { CutDialog } from "./CutDialog.tsx";
import DatabasesDialog from "./DatabasesDialog.tsx";
import { GameDayDialog } from "./GameDayDialog.tsx";
import { KeySheet } from "./KeySheet.tsx";
import { LessonsDialog } from "./LessonsDialog.tsx";
import { MachineDialog } from "./MachineDialog.tsx";
import { PartitionDialog } from "./PartitionDialog.tsx";
import { AboutDialog, NewRunDialog, SeedDialog } from "./SmallDialogs.tsx";
import { VerdictsDialog } from "./VerdictsDialog.tsx";

/** The dialog that is open now, or nothing. */
export default function Dialogs() {
  const open = useView((state) => state.dialog);
  const isOfShards = useView(showsShards);
  switch (open?.kind) {
    case "keys":
      return <KeySheet />;
    case "about":
      return <AboutDialog />;
    case "seed":
      return <SeedDialog />;
    case "partition":
      return isOfShards ? <CutDialog /> : <PartitionDialog />;
    case "regions":
      return <RegionsDialog />;
    case "machine":
      return <MachineDialog key={open.replicaId} replicaId={open.replicaId} />;
    case "gameDay":
      return <GameDayDialog />;
    case "compare":
      return <CompareDialog />;
    case "answers":
      return <AnswersDialog />;
    case "share":
      return <ShareDialog />;
    case "runs":
      return <RunsDialog />;
    case "load":
      return <LoadDialog request={open.request} />;
    case "branches":
      return <BranchDialog />;
    case "values":
      return <ValuesDialog />;
    case "lessons":
      return <LessonsDialog />;
    case "ownLesson":
      return <OwnLessonDialog first={open.first} />;
    case "verdicts":
      return <VerdictsDialog />;
    case "databases":
      return <DatabasesDialog />;
    case "worth":
      return <WorthDialog />;
    case "newRun":
      return <NewRunDialog change={open.change} />;
    case undefined:
      return null;
  }
}
