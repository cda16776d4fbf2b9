/** The open puzzle beside the stage: its task, the numbers of its goal, the moves, and the outcome. */

import { X } from "lucide-react";
import { useEffect, useMemo, useState } from "react";
import { micros, toSeconds } from "../../../base/units.ts";
import { puzzleNames } from "../../../data/puzzles/puzzles.ts";
import { attempt } from "../../page/attempt.ts";
import { leaveLessons, startLesson } from "../../page/runChanges.ts";
import { seekTo } from "../../page/travel.ts";
import { noteSolved } from "../../storage/solvedPuzzles.ts";
import { type AppServices, useServices, useView } from "../appContext.ts";
import { Button } from "../controls/Button.tsx";
import { IconButton } from "../controls/IconButton.tsx";
import { LinkButton } from "../controls/LinkButton.tsx";
import { CoursePanel } from "../course/CoursePanel.tsx";
import { PresentButton } from "../course/PresentButton.tsx";
import { usePlainPage } from "../course/scenePicture.ts";
import { isFramed } from "../framed.ts";
import { focusGuide } from "../keptFocus.ts";
import { stopPresenting } from "../layers.ts";
import { pageHere } from "../ownAddress.ts";
import { useRootMark } from "../rootMark.ts";
import { LinkField } from "../share/LinkField.tsx";
import {
  builtInPuzzle,
  isBuiltInPuzzle,
  isPuzzleLesson,
  type PuzzleLesson,
  puzzleAddress,
} from "../share/puzzleLessons.ts";
import { useMedia } from "../useMedia.ts";
import { PHONE } from "../windows.ts";
import { followAttempts, type PuzzleAttempt } from "./attempts.ts";
import { GoalFigures } from "./GoalFigures.tsx";
import { MoveSlots } from "./MoveSlots.tsx";
import { failureWords } from "./missWords.ts";
import { missedWords, moveName, movesWords, type PuzzleStage, stageOfPuzzle } from "./puzzleWords.ts";
import { Projected, usePuzzleKeys } from "./usePuzzlePage.ts";
import "./puzzle.css";

interface Played {
  readonly lesson: PuzzleLesson;
  /** Position among the puzzles of the page, from 0; -1 for another one. */
  readonly place: number;
  readonly tried: PuzzleAttempt;
  readonly stage: PuzzleStage;
}

/** The time until the goal is judged, as a bar that runs out. */
function TimeLeft({ lesson: { puzzle } }: Played) {
  const whole = puzzle.until - puzzle.from;
  const left = useView(({ virtualNow }) => Math.min(whole, Math.max(0, puzzle.until - virtualNow)));
  return (
    <p className="row quiet digits unbroken">
      <span className="puzzle-time grow" aria-hidden="true">
        <span className="puzzle-meter" style={{ scale: `${left / whole} 1` }} />
      </span>
      {Math.ceil(toSeconds(micros(left)))} s to go
    </p>
  );
}

function Head({ lesson, place, stage }: Played) {
  const services = useServices();
  const presents = useView((state) => state.presents);
  const name = place < 0 ? "Puzzle" : `Puzzle ${place + 1} of ${puzzleNames.length}`;
  const leave = presents ? "End the presentation" : "Leave the puzzle";
  return (
    <>
      <p className="grow narrow strong quiet one-line">
        {stage === "solved" || stage === "missed" ? lesson.title : name}
      </p>
      <PresentButton />
      {isFramed() ? null : (
        <IconButton
          name={leave}
          title={leave}
          Icon={X}
          onClick={() => void (presents ? stopPresenting : leaveLessons)(services)}
        />
      )}
    </>
  );
}

/** The task, or at the end the outcome with its reason. Screen readers announce each change. */
function Told({ lesson: { puzzle }, tried, stage }: Played) {
  const ending = useView((state) => (stage === "missed" ? failureWords(puzzle, tried, state) : ""));
  const friend = puzzle.friend === undefined ? "" : ` Your friend needed ${movesWords(puzzle.friend)}.`;
  const [title, more] =
    stage === "solved"
      ? [`Solved in ${movesWords(tried.moves.length)}.`, puzzle.why + friend]
      : stage === "missed"
        ? ["Not yet.", ending]
        : [puzzle.task, puzzle.situation + friend];
  return (
    <div className="rows" role="status">
      <h2 className="course-title bold balanced">{title}</h2>
      <p className="puzzle-more quiet">{more}</p>
      {stage === "missed" && tried.outcome ? <p className="only-read">{missedWords(puzzle, tried.outcome)}</p> : null}
    </div>
  );
}

/** The last move, the moves that are left, and whether the run goes on, for screen readers. */
function Spoken({ lesson: { puzzle }, tried: { moves }, stage }: Played) {
  const { store } = useServices();
  const [last, left] = [moves.at(-1), puzzle.moves - moves.length];
  const made = last === undefined ? "" : `${moveName(last, puzzle, store.getState())}. `;
  const waiting = `${made}You have ${movesWords(Math.max(0, left))} left. The run waits.`;
  return (
    <p className="only-read" role="status">
      {stage === "waiting" ? waiting : stage === "running" ? "The run goes on." : ""}
    </p>
  );
}

/** The button that leads on from this stage. */
function mainStep(services: AppServices, { lesson, place, stage }: Played): readonly [say: string, go: () => unknown] {
  const { session, store } = services;
  if (stage === "waiting") return ["Let it run", () => session.play()];
  if (stage === "running" || stage === "judged")
    return ["Skip to the end", () => seekTo(services, lesson.puzzle.until)];
  if (stage === "missed") return ["Try again", () => startLesson(services, lesson)];
  if (place < 0 || isFramed()) return ["Find another way", () => startLesson(services, lesson)];
  const next = builtInPuzzle(puzzleNames[place + 1] ?? "");
  if (next === undefined) return ["All puzzles", () => store.getState().openDialog({ kind: "lessons" })];
  return ["Next puzzle", () => startLesson(services, next)];
}

interface ActProps extends Played {
  /** Number of times that a person has asked for a hint. After the last hint the first one comes again. */
  readonly hints: number;
  readonly onHint: () => void;
}

function Act({ hints, onHint, ...played }: ActProps) {
  const services = useServices();
  const { lesson, place, tried, stage } = played;
  const { openDialog, setPanel } = services.store.getState();
  const isCluster = useView(({ store }) => store === undefined);
  const [say, go] = mainStep(services, played);
  const isPhone = useMedia(PHONE);
  const goOn = () => {
    // On a phone the side panel has the room of the goal.
    if (isPhone) services.store.setState({ sheetOpen: false });
    void attempt(services, go);
  };
  usePuzzleKeys(goOn);
  // The frame of another web page has no panels.
  const canMove = stage === "waiting" && !isFramed();
  const allHints = lesson.puzzle.hints.length;
  const hasOtherHint = allHints > Math.min(hints, 1);
  const ways: readonly (readonly [say: string, isOpen: boolean, go: () => unknown])[] = [
    [hints === 0 ? "A hint" : `Hint ${(hints % allHints) + 1}`, hasOtherHint && stage !== "solved", onHint],
    ["Cut…", canMove, () => openDialog({ kind: "partition" })],
    ["Settings", canMove && isCluster, () => setPanel("settings")],
    ["Find another way", stage === "solved" && place >= 0 && !isFramed(), () => startLesson(services, lesson)],
  ];
  // The button draws no attention before there is a move to try.
  const isMain = stage === "waiting" ? tried.moves.length > 0 : stage === "solved" || stage === "missed";
  return (
    <div className="puzzle-act row wrap">
      <Button className="large course-next" kind={isMain ? "main" : undefined} onClick={goOn}>
        {say}{" "}
        <span aria-hidden="true">
          <kbd>↵</kbd>
        </span>
      </Button>
      {ways.map(([name, isOpen, press], at) =>
        isOpen ? (
          <LinkButton key={at} isTarget onPress={press}>
            {name}
          </LinkButton>
        ) : null,
      )}
    </div>
  );
}

function Hint({ hint }: { readonly hint: string | undefined }) {
  return (
    <div aria-live="polite">
      {hint === undefined ? null : (
        <p key={hint} className="puzzle-hint ink" ref={bringIntoView}>
          {hint}
        </p>
      )}
    </div>
  );
}

function bringIntoView(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: "nearest" });
}

function FriendLink({ lesson, tried: { moves } }: Played) {
  const address = useMemo(() => pageHere() + puzzleAddress(lesson, moves.length), [lesson, moves.length]);
  const note = `It opens the puzzle unsolved, and says that you needed ${movesWords(moves.length)}.`;
  return <LinkField address={address} label="Link for a friend" note={note} isMain={false} />;
}

function OpenPuzzle({ lesson }: Pick<Played, "lesson">) {
  const services = useServices();
  const { name, puzzle } = lesson;
  const [tried, setTried] = useState<PuzzleAttempt>({ moves: [] });
  const [hints, setHints] = useState(0);
  const place = useMemo(() => (isBuiltInPuzzle(lesson) ? puzzleNames.indexOf(lesson.name) : -1), [lesson]);
  const stage = useView((state) => stageOfPuzzle(puzzle, tried, state));
  const presents = useView((state) => state.presents);
  const { length: moves } = tried.moves;
  const isOver = stage === "solved" || stage === "missed";
  useEffect(() => followAttempts(services, lesson, setTried), [services, lesson]);
  useEffect(() => {
    if (stage === "solved" && place >= 0) noteSolved(name, moves);
  }, [stage, place, name, moves]);
  // A puzzle begins with the focus, except in a frame, which would take it from the site around.
  useEffect(() => {
    if (!isFramed() && document.activeElement?.closest("[role=dialog]") === null) focusGuide();
  }, []);
  const played = { lesson, place, tried, stage };
  const told = (
    <>
      <Told {...played} />
      <GoalFigures puzzle={puzzle} outcome={tried.outcome} />
      {isOver ? null : <TimeLeft {...played} />}
      <MoveSlots lesson={lesson} moves={tried.moves} isOver={isOver} />
      {stage === "solved" ? null : (
        <Hint hint={hints === 0 ? undefined : puzzle.hints[(hints - 1) % puzzle.hints.length]} />
      )}
      {stage === "solved" && !presents ? <FriendLink {...played} /> : null}
      <Spoken {...played} />
    </>
  );
  return (
    <CoursePanel name="Puzzle" place={String(isOver)} head={<Head {...played} />} told={told}>
      <Act {...played} hints={hints} onHint={() => setHints(hints + 1)} />
    </CoursePanel>
  );
}

export default function PuzzlePanel() {
  const lesson = useView((state) => state.lesson);
  const presents = useView((state) => state.presents);
  usePlainPage();
  useRootMark("puzzle", "");
  if (!isPuzzleLesson(lesson)) return null;
  return (
    <>
      {presents ? <Projected /> : null}
      <OpenPuzzle key={`${lesson.name} ${lesson.title}`} lesson={lesson} />
    </>
  );
}
