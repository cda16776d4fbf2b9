/** A lesson's markers on the stage: a ring around the replica or client to watch, and labels after an answer. */
import { type Address, CONTROLLER } from "../../../../base/ids.ts";
import { explainWrongGuess, explanationHolds } from "../../../../data/scenarios/lessons/lessonAnswers.ts";
import { type Box, centreOf, inflateBox, type Point } from "../../../layout/geometry.ts";
import type { StageLayout } from "../../../layout/stage/stageLayout.ts";
import {
  getCurrentScene,
  getSceneAnswer,
  getSceneQuestion,
  type LessonProgress,
  selectLessonProgress,
} from "../../../store/lessons/lessonProgress.ts";
import { isPreviewShown } from "../../../store/search/searchPanel.ts";
import { useViewState } from "../../shared/hooks/appContext.ts";
import { useRootAttribute } from "../../shared/hooks/useRootAttribute.ts";
import { useSearchPreview } from "../../shared/hooks/useSearchPreview.ts";
import { MemberWhatIfValues } from "../whatIf/MemberWhatIfValues.tsx";
import { getAnswerPins, getNumberPins, placePins } from "./replicaPins.ts";
import "./lesson.css";

const toScaledPx = (length: number) => `calc(${length}px * var(--grow))`;

const toCssPosition = ({ x, y }: Point) => ({ left: toScaledPx(x), top: toScaledPx(y) });

/**
 * Returns the replica or client to highlight: the scene's subject or, after the reveal, the evidence for the answer.
 */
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

/** Outer radius of the ring in CSS pixels. With enough space, the ring is between the replica and its name. */
export function getHighlightRadius({ outerRadius, cardGap }: StageLayout["sizes"]): number {
  return outerRadius + Math.max(3, Math.min(6, cardGap));
}

const CLIENT_RING_GAP_PX = 8;

/** Centre, width and height of the ring around `member` in CSS pixels; undefined if it is not on the stage. */
function computeRingBox(
  { replicas, clients, controller, sizes }: StageLayout,
  member: Address | undefined,
): (Box & { readonly borderRadius?: string }) | undefined {
  const replica = replicas.find(({ replicaId }) => replicaId === member);
  // Learners are drawn smaller than voters.
  const size = 2 * getHighlightRadius(replica?.offRingSizes ?? sizes);
  if (replica !== undefined) return { x: replica.x, y: replica.y, width: size, height: size };
  if (member === CONTROLLER && controller !== undefined) {
    // The ring uses the margin above the box.
    const { width, height } = inflateBox(controller, controller.y);
    return { ...centreOf(controller), width, height, borderRadius: toScaledPx(2 * controller.y) };
  }
  const clientBox = clients.find(({ clientId }) => clientId === member)?.clientBox;
  if (clientBox === undefined) return undefined;
  return {
    ...centreOf(clientBox),
    width: clientBox.width + 2 * CLIENT_RING_GAP_PX,
    height: clientBox.height + 2 * CLIENT_RING_GAP_PX,
  };
}

/** Shows each what-if value beside its replica. */
function NumberPins({ layout }: { readonly layout: StageLayout }) {
  const parameters = useViewState(({ whatIf }) => whatIf?.question.numbers);
  return placePins(layout, getNumberPins(parameters)).map(({ replica, box }) => (
    <span key={replica} className="what-if-pin large" style={toCssPosition(centreOf(box))}>
      <MemberWhatIfValues member={replica} />
    </span>
  ));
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
  const ring = isSharded || isPreview || hasBadge ? undefined : computeRingBox(layout, member);
  useRootAttribute("ringed", ring === undefined ? undefined : "");
  if (progress === undefined || isSharded) return null;
  return (
    <div className="lesson-marks" aria-hidden="true">
      {ring === undefined ? null : (
        <span
          className="lesson-highlight"
          data-shows={progress.step === "answered" ? "" : undefined}
          style={{
            ...toCssPosition(ring),
            width: toScaledPx(ring.width),
            height: toScaledPx(ring.height),
            borderRadius: ring.borderRadius,
          }}
        />
      )}
      {placePins(layout, isPreview ? [] : getAnswerPins(progress)).map(({ replica, label, isCorrect, box }) => (
        <span
          key={replica}
          className="lesson-pin inverts medium strong nowrap text-main box"
          data-right={isCorrect ? "" : undefined}
          style={toCssPosition(centreOf(box))}
        >
          {label}
        </span>
      ))}
      {isSearching ? null : <NumberPins layout={layout} />}
    </div>
  );
}
