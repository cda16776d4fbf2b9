import { ArrowDown, Play, Printer } from "lucide-react";
import { useMemo, useRef } from "react";
import { allBuiltIns, type BuiltIn } from "../../../data/scenarios/lessons.ts";
import { summaryOfBuiltIn } from "../../../data/scenarios/summaries.ts";
import { startLesson } from "../../page/runChanges.ts";
import { clockWords, plural } from "../../store/format.ts";
import { isPuzzled } from "../../store/puzzle.ts";
import { useCloseDialog, useServices, useView } from "../appContext.ts";
import { Button } from "../controls/Button.tsx";
import { DialogFrame } from "../controls/DialogFrame.tsx";
import { ChapterList } from "../course/ChapterList.tsx";
import OwnLessons from "../editor/OwnLessons.tsx";
import { lessonOf } from "../lessons.ts";
import { PuzzleList } from "../puzzle/PuzzleList.tsx";
import { useMedia } from "../useMedia.ts";
import { PHONE } from "../windows.ts";
import { StudySheet } from "./StudySheet.tsx";

function factsOf({ inputs, view }: BuiltIn): string {
  const { cluster, seed } = inputs.config;
  const { replicaCount, mode, regions } = cluster;
  const where = regions.length === 0 ? "" : ` in ${plural(regions.length, "region")}`;
  return `${plural(replicaCount, "replica")}${where}, ${mode}, seed ${seed}. Opens at ${clockWords(view.at)}.`;
}

interface LessonItemProps {
  readonly scenario: BuiltIn;
  readonly isOpen: boolean;
  readonly onStart: () => void;
  /** Opens the scenario in front of a class; undefined on a phone. */
  readonly onPresent: (() => void) | undefined;
}

function LessonItem({ scenario, isOpen, onStart, onPresent }: LessonItemProps) {
  const { name, title, about } = scenario;
  return (
    <li className="column gap-3 frame pad-y-4 pad-x-4">
      <h3 className="bold balanced" id={`lesson-${name}`}>
        {title}
      </h3>
      <p className="quiet">{summaryOfBuiltIn(name)}</p>
      <details className="grow note">
        <summary aria-describedby={`lesson-${name}`}>Step by step</summary>
        <p className="pad-y-2">{about}</p>
        <p>{factsOf(scenario)}</p>
      </details>
      <div className="row wrap gap-1">
        <Button
          aria-describedby={`lesson-${name}`}
          aria-label={`${isOpen ? "Start again" : "Open"}: ${title}`}
          onClick={onStart}
        >
          <Play size={16} aria-hidden="true" />
          {isOpen ? "Start again" : "Open"}
        </Button>
        {onPresent === undefined ? null : (
          <Button kind="quiet" aria-label={`Present: ${title}`} title="Present to a class" onClick={onPresent}>
            Present
          </Button>
        )}
      </div>
    </li>
  );
}

export function LessonsDialog() {
  const services = useServices();
  const close = useCloseDialog();
  const current = useView((state) => state.lesson?.name);
  const scenarios = useMemo(allBuiltIns, []);
  const nextChapter = useRef<HTMLButtonElement>(null);
  const nextPuzzle = useRef<HTMLButtonElement>(null);
  const isInPuzzle = useView(isPuzzled);
  const start = (scenario: BuiltIn) => {
    close();
    void startLesson(services, lessonOf(scenario));
  };
  const isPhone = useMedia(PHONE);
  const present = (scenario: BuiltIn) => {
    start(scenario);
    services.store.setState({ presents: true });
  };
  return (
    <DialogFrame
      title="Lessons"
      description="Guess first, then watch. Each lesson opens as a run of its own; your run is kept, and Undo brings it back."
      wide="gallery"
      focus={isInPuzzle ? nextPuzzle : nextChapter}
      // Enter belongs to a chapter that opens. On the button it would open this list again.
      returnsFocus={() => services.store.getState().opensLesson === undefined}
    >
      <div className="row wrap apart">
        <h3 className="large">The course</h3>
        <Button onClick={() => nextPuzzle.current?.focus()}>
          To the puzzles <ArrowDown size={16} aria-hidden="true" />
        </Button>
      </div>
      <ChapterList next={nextChapter} />
      <div>
        <Button onClick={() => window.print()}>
          <Printer size={16} aria-hidden="true" />
          Print what to learn
        </Button>
      </div>
      <StudySheet />
      <PuzzleList next={nextPuzzle} />
      <OwnLessons />
      <h3 className="large">Fifteen corner cases, without questions</h3>
      <ul className="columns rows gap-4">
        {scenarios.map((scenario) => (
          <LessonItem
            key={scenario.name}
            scenario={scenario}
            isOpen={scenario.name === current}
            onStart={() => start(scenario)}
            onPresent={isPhone ? undefined : () => present(scenario)}
          />
        ))}
      </ul>
    </DialogFrame>
  );
}
