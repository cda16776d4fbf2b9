/** The replicas' products, and the writes and backups. It shows why replication is not a backup. */

import type { SessionReader } from "../../../../model/protocol/session.ts";
import { narrateBackups } from "../../../narration/backups/backupStories.ts";
import { DEFAULT_CATEGORY } from "../../../narration/backups/restoreText.ts";
import { hasDiagramStory } from "../../../store/diagramStory.ts";
import { getSceneQuestion, isExploringLesson, selectLessonProgress } from "../../../store/lessons/lessonProgress.ts";
import { isPuzzleOpen } from "../../../store/lessons/puzzle.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { isEmbedded } from "../../shared/browser/embedUrl.ts";
import { useViewState } from "../../shared/hooks/appContext.ts";
import { useRunQuery } from "../../shared/hooks/useRunQuery.ts";
import { useUnsupportedReason } from "../../shared/hooks/useUnsupportedReason.ts";
import { DiagramFrame } from "../parts/diagramFrame/DiagramFrame.tsx";
import { SandboxStory } from "../parts/diagramFrame/SandboxStory.ts";
import { BackupStory, UnsupportedStory } from "./BackupStory.tsx";
import { ProductCount, ProductMarks } from "./ProductsDetail.tsx";
import { RestoreControls } from "./RestoreControls.tsx";
import { RestoreReplicaButton } from "./RestoreReplicaButton.tsx";
import { RestoreResult } from "./RestoreResult.tsx";
import { WriteStrip } from "./WriteStrip.tsx";
import "./backups.css";

const DIAGRAM_NAME = "Backups";

const fetchBackups = (session: SessionReader) => session.query("backups", DEFAULT_CATEGORY);

function isQuestionOpen(state: ViewState): boolean {
  const progress = selectLessonProgress(state);
  if (progress === undefined || getSceneQuestion(progress) === undefined) return false;
  return progress.step !== "answered" && progress.step !== "over";
}

function canChangeRun(state: ViewState): boolean {
  return (
    selectLessonProgress(state) === undefined &&
    state.loadingScenario === undefined &&
    state.preview === undefined &&
    !isPuzzleOpen(state)
  );
}

function RecordedBackups({ hasStory }: { readonly hasStory: boolean }) {
  const { answer, problem } = useRunQuery(fetchBackups);
  const isExploring = useViewState(isExploringLesson);
  const hidesContents = useViewState(isQuestionOpen);
  // The story starts with a single button, which deletes the products.
  const phase = answer && narrateBackups(answer).phase;
  const hasControls = useViewState(canChangeRun) && !(hasStory && (phase === "intact" || phase === "unprotected"));
  return (
    <>
      <DiagramFrame
        name={DIAGRAM_NAME}
        title="Writes and backups"
        detail={(id) => answer && <ProductCount overview={answer} id={id} />}
        figure={(id) => answer && <ProductMarks overview={answer} id={id} />}
      >
        {answer === undefined ? (
          <p className="stack place-centre grow muted" role="status">
            {problem ?? "Replaying the run…"}
          </p>
        ) : (
          <div className="backup-panel column">
            {hasControls ? (
              <RestoreControls overview={answer}>
                {hasStory ? null : <RestoreReplicaButton overview={answer} />}
              </RestoreControls>
            ) : (
              <>
                <WriteStrip overview={answer} showsContents={!hidesContents} />
                <RestoreResult overview={answer} />
              </>
            )}
          </div>
        )}
      </DiagramFrame>
      {isExploring && answer !== undefined ? <SandboxStory story={narrateBackups(answer)} /> : null}
      {hasStory ? <BackupStory overview={answer} /> : null}
    </>
  );
}

export default function BackupsDiagram() {
  const unsupportedReason = useUnsupportedReason("backups");
  const hasStory = useViewState(hasDiagramStory) && !isEmbedded();
  if (unsupportedReason === undefined) return <RecordedBackups hasStory={hasStory} />;
  return (
    <>
      <DiagramFrame name={DIAGRAM_NAME} title={DIAGRAM_NAME}>
        <p role="status">{unsupportedReason}</p>
      </DiagramFrame>
      {hasStory ? <UnsupportedStory /> : null}
    </>
  );
}
