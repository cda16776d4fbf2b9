/** The puzzle panel beside the stage: the task, goal, moves and outcome. */

import { X } from "lucide-react";
import { useEffect, useMemo, useState } from "react";
import { micros, toSeconds } from "../../../../base/units.ts";
import { puzzleNames } from "../../../../data/puzzles/puzzles.ts";
import { isOverloadPuzzle } from "../../../../model/protocol/lessons/puzzle.ts";
import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import { leaveLessons, startLesson } from "../../../controllers/runLifecycle.ts";
import { playRun } from "../../../controllers/timeline/playback.ts";
import { seekTo } from "../../../controllers/timeline/seek.ts";
import { saveSolvedPuzzle } from "../../../storage/solvedPuzzles.ts";
import { whyLinkIsRefused } from "../../files/scenarios/linkRefusal.ts";
import { isLoadedPuzzle, type LoadedPuzzle } from "../../files/scenarios/loadedPuzzle.ts";
import { isEmbedded } from "../../shared/browser/embedUrl.ts";
import { getPageUrl } from "../../shared/browser/pageUrl.ts";
import { focusNarration } from "../../shared/browser/useFocusRecovery.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { IconButton } from "../../shared/controls/IconButton.tsx";
import { LinkButton } from "../../shared/controls/LinkButton.tsx";
import { LinkField } from "../../shared/controls/LinkField.tsx";
import { type AppServices, useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { useRootAttribute } from "../../shared/hooks/useRootAttribute.ts";
import { LessonPanel } from "../lessons/LessonPanel.tsx";
import { PresentButton } from "../lessons/PresentButton.tsx";
import { useLessonLayout } from "../lessons/sceneView.ts";
import { ProjectorMode } from "../presenter/ProjectorMode.ts";
import { RemedyButtons } from "../remedies/RemedyButtons.tsx";
import { type PuzzleAttempt, watchPuzzleAttempts } from "./attempts.ts";
import { explainPuzzleFailure } from "./explainFailure.ts";
import { GoalMetrics } from "./GoalMetrics.tsx";
import { MoveList } from "./MoveList.tsx";
import { buildPuzzleLink, isBuiltInPuzzle, loadBuiltInPuzzle } from "./puzzleLoading.ts";
import {
  describeMissedGoals,
  describePuzzleMove,
  formatMoveCount,
  getPuzzleStage,
  type PuzzleStage,
} from "./puzzleText.ts";
import { usePuzzleKeys } from "./usePuzzlePage.ts";
import "./puzzle.css";

interface AttemptProps {
  readonly scenario: LoadedPuzzle;
  /** The index among the built-in puzzles, or -1 for a custom puzzle. */
  readonly index: number;
  readonly attempt: PuzzleAttempt;
  readonly stage: PuzzleStage;
}

/** The time until the goal is judged, as a bar that runs out. */
function TimeLeft({ scenario: { puzzle } }: AttemptProps) {
  const duration = puzzle.until - puzzle.from;
  const timeLeft = useViewState(({ virtualNow }) => Math.min(duration, Math.max(0, puzzle.until - virtualNow)));
  return (
    <p className="row muted tabular-nums nowrap">
      <span className="puzzle-time grow" aria-hidden="true">
        <span className="puzzle-meter" style={{ scale: `${timeLeft / duration} 1` }} />
      </span>
      {Math.ceil(toSeconds(micros(timeLeft)))} s left
    </p>
  );
}

function PuzzleHeader({ scenario, index, stage }: AttemptProps) {
  const services = useServices();
  const isPresenting = useViewState((state) => state.isPresenting);
  const name = index < 0 ? "Puzzle" : `Puzzle ${index + 1} of ${puzzleNames.length}`;
  const leave = isPresenting ? "End the presentation" : "Leave the puzzle";
  return (
    <>
      <p className="grow min-w-0 strong muted truncate">
        {stage === "solved" || stage === "missed" ? scenario.title : name}
      </p>
      <PresentButton />
      {isEmbedded() ? null : (
        <IconButton
          name={leave}
          title={leave}
          Icon={X}
          onClick={() => (isPresenting ? services.store.getState().stopPresenting() : void leaveLessons(services))}
        />
      )}
    </>
  );
}

/** The task, or at the end the outcome with its reason. Screen readers announce each change. */
function TaskOrOutcome({ scenario: { puzzle }, attempt, stage }: AttemptProps) {
  const failureText = useViewState((state) => (stage === "missed" ? explainPuzzleFailure(puzzle, attempt, state) : ""));
  const friend = puzzle.friend === undefined ? "" : ` Your friend needed ${formatMoveCount(puzzle.friend)}.`;
  const [title, detail] =
    stage === "solved"
      ? [`Solved in ${formatMoveCount(attempt.moves.length)}.`, puzzle.why + friend]
      : stage === "missed"
        ? ["Not yet.", failureText]
        : [puzzle.task, puzzle.situation + friend];
  return (
    <div className="stack" role="status">
      <h2 className="lesson-title bold balanced">{title}</h2>
      <p className="puzzle-more muted">{detail}</p>
      {stage === "missed" && attempt.outcome ? (
        <p className="sr-only">{describeMissedGoals(puzzle, attempt.outcome)}</p>
      ) : null}
    </div>
  );
}

/** The last move, the moves that are left, and whether the run continues, for screen readers. */
function MoveAnnouncement({ scenario: { puzzle }, attempt: { moves }, stage }: AttemptProps) {
  const { store } = useServices();
  const [last, movesLeft] = [moves.at(-1), puzzle.moves - moves.length];
  const lastMove = last === undefined ? "" : `${describePuzzleMove(last, puzzle, store.getState())}. `;
  const prompt = `${lastMove}You have ${formatMoveCount(Math.max(0, movesLeft))} left. The run is paused.`;
  return (
    <p className="sr-only" role="status">
      {stage === "waiting" ? prompt : stage === "running" ? "The run continues." : ""}
    </p>
  );
}

/** Returns the label and handler of the main button. */
function getPrimaryAction(
  services: AppServices,
  { scenario, index, stage }: AttemptProps,
): readonly [say: string, go: () => unknown] {
  const { store } = services;
  if (stage === "waiting") return ["Let it run", () => playRun(services)];
  if (stage === "running" || stage === "judged")
    return ["Skip to the end", () => seekTo(services, scenario.puzzle.until)];
  if (stage === "missed") return ["Try again", () => startLesson(services, scenario)];
  if (index < 0 || isEmbedded()) return ["Find another way", () => startLesson(services, scenario)];
  const next = loadBuiltInPuzzle(puzzleNames[index + 1] ?? "");
  if (next === undefined) return ["All puzzles", () => store.getState().openDialog({ kind: "lessons" })];
  return ["Next puzzle", () => startLesson(services, next)];
}

interface PuzzleControlsProps extends AttemptProps {
  /** How many times the user has asked for a hint. The hints repeat after the last one. */
  readonly hints: number;
  readonly onHint: () => void;
}

function PuzzleControls({ hints, onHint, ...props }: PuzzleControlsProps) {
  const services = useServices();
  const { scenario, index: place, attempt, stage } = props;
  const { openDialog, openPanel, openView } = services.store.getState();
  const isCluster = useViewState(({ sharded }) => sharded === undefined);
  const [label, perform] = getPrimaryAction(services, props);
  const advance = () => {
    services.store.getState().advancePuzzle();
    void notifyOnError(services, perform);
  };
  usePuzzleKeys(advance);
  // The embedded app has no panels.
  const canMove = stage === "waiting" && !isEmbedded();
  const isOverload = isOverloadPuzzle(scenario.puzzle);
  const showsLoad = useViewState(({ view }) => view === "load");
  const allHints = scenario.puzzle.hints.length;
  const hasOtherHint = allHints > Math.min(hints, 1);
  const options: readonly (readonly [say: string, isOpen: boolean, go: () => unknown])[] = [
    [hints === 0 ? "Hint" : `Hint ${(hints % allHints) + 1}`, hasOtherHint && stage !== "solved", onHint],
    ["Show queues", isOverload && !showsLoad, () => openView("load")],
    ["Partition…", canMove && !isOverload, () => openDialog({ kind: "partition" })],
    ["Settings", canMove && isCluster, () => openPanel("settings")],
    ["Find another way", stage === "solved" && place >= 0 && !isEmbedded(), () => startLesson(services, scenario)],
  ];
  // Do not highlight the button until there is a move to try.
  const isMain = stage === "waiting" ? attempt.moves.length > 0 : stage === "solved" || stage === "missed";
  return (
    <div className="puzzle-act row wrap">
      <Button className="large lesson-next" kind={isMain ? "main" : undefined} onClick={advance}>
        {label}{" "}
        <span aria-hidden="true">
          <kbd>↵</kbd>
        </span>
      </Button>
      {options.map(([name, isOpen, press], index) =>
        isOpen ? (
          <LinkButton key={index} isStandalone onPress={press}>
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
        <p key={hint} className="puzzle-hint text-main" ref={bringIntoView}>
          {hint}
        </p>
      )}
    </div>
  );
}

function bringIntoView(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: "nearest" });
}

function FriendLink({ scenario, attempt: { moves } }: AttemptProps) {
  const link = useMemo(() => buildPuzzleLink(scenario, moves.length), [scenario, moves.length]);
  const refusal = useMemo(() => whyLinkIsRefused(link, "This puzzle"), [link]);
  if (refusal !== undefined) return <p className="note">{refusal} Send its file to a friend instead.</p>;
  const note = `The link opens the unsolved puzzle and shows that you needed ${formatMoveCount(moves.length)}.`;
  return <LinkField address={getPageUrl() + link} label="Link for a friend" note={note} isPrimary={false} />;
}

function OpenPuzzle({ scenario }: Pick<AttemptProps, "scenario">) {
  const services = useServices();
  const { name, puzzle } = scenario;
  const [attempt, setTried] = useState<PuzzleAttempt>({ moves: [] });
  const [hints, setHints] = useState(0);
  const index = useMemo(() => (isBuiltInPuzzle(scenario) ? puzzleNames.indexOf(scenario.name) : -1), [scenario]);
  const stage = useViewState((state) => getPuzzleStage(puzzle, attempt, state));
  const isPresenting = useViewState((state) => state.isPresenting);
  const { length: moves } = attempt.moves;
  const isOver = stage === "solved" || stage === "missed";
  useEffect(() => watchPuzzleAttempts(services, scenario, setTried), [services, scenario]);
  useEffect(() => {
    if (stage === "solved" && index >= 0) saveSolvedPuzzle(name, moves);
  }, [stage, index, name, moves]);
  // Focus a new puzzle, except in an iframe, where that would steal the focus from the host page.
  useEffect(() => {
    if (!isEmbedded() && document.activeElement?.closest("[role=dialog]") === null) focusNarration();
  }, []);
  const props = { scenario, index, attempt, stage };
  const narration = (
    <>
      <TaskOrOutcome {...props} />
      <GoalMetrics puzzle={puzzle} outcome={attempt.outcome} />
      {isOver ? null : <TimeLeft {...props} />}
      <MoveList scenario={scenario} moves={attempt.moves} hasEnded={isOver} />
      {stage === "solved" ? null : (
        <Hint hint={hints === 0 ? undefined : puzzle.hints[(hints - 1) % puzzle.hints.length]} />
      )}
      {stage === "solved" && !isPresenting ? <FriendLink {...props} /> : null}
      <MoveAnnouncement {...props} />
    </>
  );
  return (
    <LessonPanel name="Puzzle" stepKey={String(isOver)} head={<PuzzleHeader {...props} />} narration={narration}>
      {isOverloadPuzzle(puzzle) && !isOver && moves < puzzle.moves ? <RemedyButtons isCompact /> : null}
      <PuzzleControls {...props} hints={hints} onHint={() => setHints(hints + 1)} />
    </LessonPanel>
  );
}

export default function PuzzlePanel() {
  const scenario = useViewState((state) => state.scenario);
  const isPresenting = useViewState((state) => state.isPresenting);
  useLessonLayout();
  const { store } = useServices();
  const puzzle = scenario?.puzzle;
  useEffect(() => {
    const { view, openView } = store.getState();
    if (puzzle === undefined) return;
    if (isOverloadPuzzle(puzzle)) store.getState().startView("load");
    else if (view === "load") openView("stage");
  }, [store, puzzle]);
  useRootAttribute("puzzle", "");
  if (!isLoadedPuzzle(scenario)) return null;
  return (
    <>
      {isPresenting ? <ProjectorMode /> : null}
      <OpenPuzzle key={`${scenario.name} ${scenario.title}`} scenario={scenario} />
    </>
  );
}
