/** Stores a student's place in the lesson, and offers the place of an earlier visit. A presentation has neither. */
import { type ReactNode, useEffect, useState } from "react";
import { createHash, feedText, hashText } from "../../../../base/hash.ts";
import { intention } from "../../../controllers/intentions/intention.ts";
import { resumeOpenLesson } from "../../../controllers/lessons/lessonPlayback.ts";
import { type LessonPlace, loadLessonPlace, saveLessonPlace } from "../../../storage/lessonPlaces.ts";
import { type GuidedLesson, type LessonProgress, selectLessonProgress } from "../../../store/lessons/lessonProgress.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { isEmbedded } from "../../shared/browser/embedUrl.ts";
import { FieldError } from "../../shared/controls/Field.tsx";
import { LinkButton } from "../../shared/controls/LinkButton.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";

/** Identifies a lesson by its wording, because links have no names, and a guess fits only the choices it was made for. */
function digestLesson({ metadata, scenes }: GuidedLesson): string {
  const texts = scenes.map(({ say, ask }) => [
    say,
    ask?.words,
    ask?.kind === "choose" && ask.choices.map(({ say }) => say),
  ]);
  const hash = createHash();
  feedText(hash, JSON.stringify([metadata.question, texts]));
  return hashText(hash);
}

function hasGuess({ guesses }: Pick<LessonPlace, "guesses">): boolean {
  return guesses.some((guess) => guess !== undefined);
}

/** A student has started over once they make a new guess, or get as far as they were. */
function isBehind(progress: LessonProgress, place: LessonPlace): boolean {
  if (hasGuess(progress) || progress.step === "over") return false;
  return hasGuess(place) ? progress.sceneIndex <= place.sceneIndex : progress.sceneIndex < place.sceneIndex;
}

const continueAt = intention(async (turn, lesson: GuidedLesson, place: LessonPlace) => {
  const { scenario } = turn.store.getState();
  if (scenario?.lesson === lesson) await resumeOpenLesson(turn, { ...scenario, lesson: { ...lesson } }, place);
});

function PlaceKeeper({ digest, progress }: { readonly digest: string; readonly progress: LessonProgress }): ReactNode {
  const services = useServices();
  const [earlier, setEarlier] = useState(() => loadLessonPlace(digest));
  const [isSaved, setSaved] = useState(true);
  const offered = earlier !== undefined && isBehind(progress, earlier) ? earlier : undefined;
  useEffect(() => {
    if (offered !== undefined) return;
    setEarlier(undefined);
    const { sceneIndex, step, guesses } = progress;
    const isAnswered = step === "watching" || step === "answered";
    if (step === "over") saveLessonPlace(digest, undefined);
    else if (sceneIndex > 0 || hasGuess(progress))
      setSaved(saveLessonPlace(digest, { sceneIndex, step: isAnswered ? "answered" : "coming", guesses }));
  }, [digest, progress, offered]);
  if (!isSaved) return <FieldError>This browser cannot save your place in the lesson.</FieldError>;
  if (offered === undefined) return null;
  return (
    <p className="frame pad-y-2 pad-x-3">
      You stopped at scene {offered.sceneIndex + 1} of {progress.lesson.scenes.length}.{" "}
      <LinkButton onPress={() => continueAt(services, progress.lesson, offered)}>Continue there</LinkButton>, or start
      over below.
    </p>
  );
}

/** Undefined in a side run, a presentation, or an author's trial of their own lesson. */
function selectStudentProgress(state: ViewState): LessonProgress | undefined {
  const { scenario, lessonDraft, isPresenting } = state;
  const isStudent = scenario?.suspendedLesson === undefined && !isPresenting && scenario?.name !== lessonDraft?.id;
  return isStudent ? selectLessonProgress(state) : undefined;
}

export function SavedPlace(): ReactNode {
  const progress = useViewState(selectStudentProgress);
  if (progress === undefined || isEmbedded()) return null;
  const digest = digestLesson(progress.lesson);
  return <PlaceKeeper key={digest} digest={digest} progress={progress} />;
}
