/** A lesson's markers on the stage: a dotted outline around the replica or client to watch, and labels after an answer. */
import { type Address, CONTROLLER } from "../../../../base/ids.ts";
import { explainWrongGuess, explanationHolds } from "../../../../data/scenarios/lessons/lessonAnswers.ts";
import { type Box, inflateBox } from "../../../layout/geometry.ts";
import { findTagPoint, type StageLayout } from "../../../layout/stage/stageLayout.ts";
import {
  getCurrentScene,
  getSceneAnswer,
  getSceneQuestion,
  type LessonProgress,
  selectLessonProgress,
} from "../../../store/lessons/lessonProgress.ts";
import { isPreviewShown } from "../../../store/search/searchPanel.ts";
import { toStageLength, toStagePosition } from "../../drawing/figures/stagePosition.ts";
import { useViewState } from "../../shared/hooks/appContext.ts";
import { useRootAttribute } from "../../shared/hooks/useRootAttribute.ts";
import { useSearchPreview } from "../../shared/hooks/useSearchPreview.ts";
import { MemberWhatIfValues } from "../whatIf/MemberWhatIfValues.tsx";
import { getAnswerPins, getNumberPins } from "./replicaPins.ts";
import "./lesson.css";

/** The replica or client to highlight: the scene's subject or, after the reveal, the evidence for the answer. */
export function getHighlightedMember(progress: LessonProgress): Address | undefined {
  const [question, truth] = [getSceneQuestion(progress), getSceneAnswer(progress)];
  if (progress.step === "said" || progress.step === "asking") return getCurrentScene(progress)?.look;
  if (progress.step !== "answered" || question === undefined || truth === undefined) return undefined;
  if (!explanationHolds(question, truth)) return undefined;
  return explainWrongGuess(question, truth, progress.guesses[progress.sceneIndex])?.look ?? question.look;
}

/** The member that a diagram highlights for the open lesson. A preview shows another run, so it has no highlight. */
export function useHighlightedMember(): Address | undefined {
  return useViewState((state) => {
    const progress = selectLessonProgress(state);
    return progress && state.preview === undefined ? getHighlightedMember(progress) : undefined;
  });
}

const HIGHLIGHT_GAP = 10;

/** The outline around `member`, which stays on the stage; undefined if the member is not drawn. */
function findOutline({ replicas, clients, controller, size }: StageLayout, member?: Address): Box | undefined {
  const figure =
    replicas.find(({ replicaId }) => replicaId === member) ?? clients.find(({ clientId }) => clientId === member);
  const box = member === CONTROLLER ? controller : figure?.box;
  const margins = box ? [box.x, box.y, size.width - box.x - box.width, size.height - box.y - box.height] : [];
  return box && inflateBox(box, Math.min(HIGHLIGHT_GAP, ...margins));
}

/** Shows each what-if value on the lower edge of its replica. */
function NumberPins({ layout }: { readonly layout: StageLayout }) {
  const parameters = useViewState(({ whatIf }) => whatIf?.question.numbers);
  return getNumberPins(parameters).flatMap(({ replica }) =>
    layout.replicas
      .filter(({ replicaId }) => replicaId === replica)
      .map(({ x, box }) => (
        <span key={replica} className="what-if-pin large" style={toStagePosition({ x, y: box.y + box.height })}>
          <MemberWhatIfValues member={replica} />
        </span>
      )),
  );
}

/** The marks of a lesson on the stage. Screen readers skip them, because the text of the lesson says the same. */
export default function LessonMarkers({ layout }: { readonly layout: StageLayout }) {
  const progress = useViewState(selectLessonProgress);
  // Lessons on a sharded cluster refer to machines, which the shard grid highlights instead.
  const isSharded = useViewState(({ sharded }) => sharded !== undefined);
  // The markers describe the lesson's own run, so hide them during a preview.
  const isPreview = useViewState(({ preview }) => preview !== undefined);
  // Beside the search panel, the answering replica has a badge, and the lesson's text has the what-if values.
  const isSearching = useViewState(isPreviewShown);
  const preview = useSearchPreview();
  const member = progress && getHighlightedMember(progress);
  const hasBadge =
    isSearching && preview?.answer !== undefined && !preview.isReplicaChosen && preview.replicaId === member;
  const box = isSharded || isPreview || hasBadge ? undefined : findOutline(layout, member);
  useRootAttribute("outlined", box === undefined ? undefined : "");
  if (progress === undefined || isSharded) return null;
  const pins = (isPreview ? [] : getAnswerPins(progress)).flatMap((pin) => {
    const point = findTagPoint(layout, pin.replica);
    return point ? { ...pin, point } : [];
  });
  return (
    <div className="lesson-marks" aria-hidden="true">
      {box === undefined ? null : (
        <span
          className="lesson-highlight"
          data-shows={progress.step === "answered" ? "" : undefined}
          style={{ ...toStagePosition(box), width: toStageLength(box.width), height: toStageLength(box.height) }}
        />
      )}
      {pins.map(({ replica, label, isCorrect, point }) => (
        <span
          key={replica}
          className="lesson-pin inverts medium strong nowrap text-main box"
          data-right={isCorrect ? "" : undefined}
          style={toStagePosition(point)}
        >
          {label}
        </span>
      ))}
      {isSearching ? null : <NumberPins layout={layout} />}
    </div>
  );
}
