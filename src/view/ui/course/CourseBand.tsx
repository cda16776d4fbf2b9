/**
 * The open lesson beside the stage. The stage has the same size in all steps of the lesson. In the frame of another web
 * page no key works, and no button leaves the lesson.
 */
import { X } from "lucide-react";
import { useEffect } from "react";
import { leaveLessons } from "../../page/runChanges.ts";
import {
  answerOf,
  type CoursePlay,
  canGoOn,
  isOnItsWay,
  isWhatIf,
  playOf,
  sceneQuestion,
  toldPlay,
} from "../../store/course.ts";
import { useServices, useView } from "../appContext.ts";
import { Button } from "../controls/Button.tsx";
import { IconButton } from "../controls/IconButton.tsx";
import { LinkButton } from "../controls/LinkButton.tsx";
import { isFramed } from "../framed.ts";
import { focusGuide } from "../keptFocus.ts";
import { MovedWords } from "../numbers/MovedWords.tsx";
import { Answers } from "./Answers.tsx";
import { CourseFigure } from "./CourseFigure.tsx";
import { CoursePanel } from "./CoursePanel.tsx";
import CourseWords, { CourseText } from "./CourseWords.tsx";
import { listenToCourseKeys } from "./courseKeys.ts";
import { Found } from "./Found.tsx";
import { LessonDrag } from "./LessonDrag.tsx";
import { Besides, Outcome } from "./Outcome.tsx";
import { goOnwards, nextName } from "./onwards.ts";
import { PresentButton } from "./PresentButton.tsx";
import { followRun, giveAnswer, goBack, goOn, restoreRun, returnOf } from "./playing.ts";
import { usePlainPage } from "./scenePicture.ts";
import { WhatIf } from "./WhatIf.tsx";
import { askWhatIf, tryInRun } from "./whatIf.ts";

/** The progress in the chapter, with buttons to present the lesson and to leave it. */
function Head({ play }: { readonly play: CoursePlay }) {
  const services = useServices();
  const { scenes } = play.chapter;
  const place = play.step === "over" ? "The end" : `scene ${play.at + 1} of ${scenes.length}`;
  return (
    <>
      <p className="gap-1 line grow">
        <span className="only-read">{place}</span>
        {scenes.map((scene, at) => (
          <span
            key={`${at} ${scene.say}`}
            className="course-dot grow round"
            aria-hidden="true"
            data-done={at <= play.at ? "" : undefined}
          />
        ))}
      </p>
      <PresentButton />
      {isFramed() ? null : (
        <IconButton
          name="Leave the lesson"
          title="Leave the lesson"
          Icon={X}
          onClick={() => void leaveLessons(services)}
        />
      )}
    </>
  );
}

/** Measures of questions that the bar would answer, because it shows the mode and the number of copies. */
const ABOUT_SETTINGS: ReadonlySet<string> = new Set(["copies", "writeTime", "downAtSave"]);

/** True while the bar at the top of the page must hide the settings, because they would answer the question. */
function coversSettings(play: CoursePlay): boolean {
  return play.step === "asking" && ABOUT_SETTINGS.has(sceneQuestion(play)?.measure.of ?? "");
}

/** The button for the next step, which after the end is the next chapter or the list of lessons. */
function Next({ play }: { readonly play: CoursePlay }) {
  const services = useServices();
  const returns = useView((state) => returnOf(state) !== undefined);
  const isLast = useView((state) => nextName(state) === undefined);
  const isOver = play.step === "over";
  if (!isOver && !canGoOn(play)) return null;
  const after = isLast ? "All lessons" : "Next chapter";
  return (
    <Button className="large course-next" kind="main" onClick={() => (isOver ? goOnwards : goOn)(services)}>
      {isOver ? after : returns ? "Go on with the chapter" : "Next"}{" "}
      <span aria-hidden="true">
        <kbd>↵</kbd>
      </span>
    </Button>
  );
}

/** Links to go back, to try something in a free run, to skip a question, and to skip the time until the next stop. */
function Ways({ play }: { readonly play: CoursePlay }) {
  const services = useServices();
  const { step } = play;
  const isComing = isOnItsWay(play);
  const ways: readonly (readonly [say: string, isOpen: boolean, go: () => void])[] = [
    ["Back", play.at > 0 || step === "answered" || step === "over", () => goBack(services)],
    ["What if …", !isFramed() && !isComing, () => void askWhatIf(services)],
    ["Just watch", step === "asking", () => giveAnswer(services, undefined)],
    [step === "watching" ? "Skip to the answer" : "Skip to the next scene", isComing, () => goOn(services)],
  ];
  return ways.map(([say, isOpen, go]) =>
    isOpen ? (
      <LinkButton key={say} isTarget onPress={go}>
        {say}
      </LinkButton>
    ) : null,
  );
}

/** A note that the texts describe the lesson's original run, while the answers are those of the changed one. */
function Changed() {
  const services = useServices();
  return (
    <p>
      You have changed this run. Its answers are worked out again; the sentences of the lesson may not fit it.{" "}
      <LinkButton onPress={() => restoreRun(services)}>Back to the run of the lesson</LinkButton>
    </p>
  );
}

function Hint({ play }: { readonly play: CoursePlay }) {
  const hint = play.step === "asking" ? (sceneQuestion(play)?.hint ?? "") : "";
  if (hint === "") return null;
  return (
    <details className="course-hint">
      <summary className="link-button">A hint</summary>
      <p>{hint}</p>
    </details>
  );
}

/** The run's answer to a question, with links to try more; after the last scene, a suggestion with a link. */
function After({ play }: { readonly play: CoursePlay }) {
  const services = useServices();
  const [question, truth] = [sceneQuestion(play), answerOf(play)];
  const { tryThis } = play.chapter.facts;
  if (play.step === "over" && tryThis !== "" && !isFramed())
    return (
      <p className="large">
        To try: <LinkButton onPress={() => tryInRun(services)}>{tryThis}</LinkButton>
      </p>
    );
  if (play.step !== "answered" || question === undefined || truth === undefined) return null;
  const outcome = { question, truth, guess: play.guesses[play.at] };
  return (
    <>
      <Outcome {...outcome} />
      {isFramed() ? null : <Besides {...outcome} />}
    </>
  );
}

function Lesson({ play }: { readonly play: CoursePlay }) {
  const question = play.step === "asking" ? sceneQuestion(play) : undefined;
  const name = useView(({ lesson }) => lesson?.name);
  // A lesson begins with the focus, except in a frame, which would take it from the site around.
  useEffect(() => {
    if (name !== undefined && !isFramed() && document.activeElement?.closest("[role=dialog]") === null) focusGuide();
  }, [name]);
  const told = (
    <>
      {" "}
      <MovedWords className="rows gap-3" title="course-title drag-title bold balanced" more="large quiet balanced">
        <CourseWords />
        <CourseFigure />
        <Found />
        <Hint play={play} />
        <After play={play} />
        {play.isChanged ? <Changed /> : null}
      </MovedWords>
      {isFramed() ? null : <LessonDrag />}
    </>
  );
  return (
    <CoursePanel
      name="Lesson"
      step={play.step}
      place={`${play.at} ${play.step}`}
      covers={coversSettings(play)}
      head={<Head play={play} />}
      told={told}
    >
      {question === undefined ? null : <Answers key={play.at} question={question} />}
      <div className="row wrap gap-4">
        <Next play={play} />
        <div className="row wrap gap-4">
          <Ways play={play} />
        </div>
      </div>
    </CoursePanel>
  );
}

/** The question of a chapter that is still loading. */
function Opening() {
  const question = useView(({ opensLesson }) => opensLesson?.chapter?.facts.question ?? "");
  return <CoursePanel name="Lesson" step="opening" told={<CourseText title={question} more="The lesson opens." />} />;
}

/** The open lesson, the free run that was started from it, or the lesson that is loading. */
export default function CourseBand() {
  const services = useServices();
  const play = useView(playOf);
  const isAwaited = useView(({ awaitsPicture }) => awaitsPicture);
  const isFree = useView(isWhatIf);
  const isPlayed = play !== undefined;
  usePlainPage();
  useEffect(() => (isPlayed ? followRun(services) : undefined), [services, isPlayed]);
  useEffect(() => (isFramed() ? undefined : listenToCourseKeys(services)), [services]);
  if (play !== undefined) return <Lesson play={toldPlay(play, isAwaited)} />;
  return isFree ? <WhatIf /> : <Opening />;
}
