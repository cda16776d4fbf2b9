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

interface DialogProps {
  readonly onClose: () => void;
}

/** The dialog that is open now, or nothing. */
export default function Dialogs({ onClose: close }: DialogProps) {
  const open = useView((state) => state.dialog);
  const isOfShards = useView(showsShards);
  switch (open?.kind) {
    case "keys":
      return <KeySheet onClose={close} />;
    case "about":
      return <AboutDialog onClose={close} />;
    case "seed":
      return <SeedDialog onClose={close} />;
    case "partition":
      return isOfShards ? <CutDialog onClose={close} /> : <PartitionDialog onClose={close} />;
    case "regions":
      return <RegionsDialog onClose={close} />;
    case "machine":
      return <MachineDialog key={open.replicaId} replicaId={open.replicaId} onClose={close} />;
    case "gameDay":
      return <GameDayDialog onClose={close} />;
    case "compare":
      return <CompareDialog onClose={close} />;
    case "answers":
      return <AnswersDialog onClose={close} />;
    case "share":
      return <ShareDialog onClose={close} />;
    case "runs":
      return <RunsDialog onClose={close} />;
    case "load":
      return <LoadDialog request={open.request} onClose={close} />;
    case "branches":
      return <BranchDialog onClose={close} />;
    case "values":
      return <ValuesDialog onClose={close} />;
    case "lessons":
      return <LessonsDialog onClose={close} />;
    case "ownLesson":
      return <OwnLessonDialog first={open.first} onClose={close} />;
    case "verdicts":
      return <VerdictsDialog onClose={close} />;
    case "databases":
      return <DatabasesDialog onClose={close} />;
    case "worth":
      return <WorthDialog onClose={close} />;
    case "newRun":
      return <NewRunDialog change={open.change} onClose={close} />;
    case undefined:
      return null;
  }
}
