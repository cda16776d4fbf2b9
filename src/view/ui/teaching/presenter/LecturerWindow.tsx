/**
 * The lecturer's private window, with notes, timers and controls. It has no state of its own: it shows what the
 * projector window sends, and forwards all input there. Either window can be closed and reopened.
 */
import { type ReactNode, useEffect, useEffectEvent, useId, useRef, useState } from "react";
import { createRoot } from "react-dom/client";
import "../../shared/styles/page.css";
import "../../shared/styles/controls.css";
import { isLectureId, type LectureId, type PresenterButton } from "../../../store/lessons/lectureState.ts";
import { resolveTheme } from "../../shared/browser/theme.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { useMediaQuery } from "../../shared/hooks/useMediaQuery.ts";
import { ExerciseActions } from "./ExerciseActions.tsx";
import { ElapsedTime, LectureClock } from "./LectureClock.tsx";
import { installPresenterKeys } from "./presenterKeys.ts";
import { CommonMistakeNote, VoteCountList } from "./VoteCountList.tsx";
import { describeAttendance } from "./voteSummary.ts";
import {
  type ClassSessionView,
  connectToProjectorWindow,
  type LecturerWindowMessage,
  type LectureView,
  type WindowChannel,
} from "./windowChannel.ts";
import "./votes.css";
import "./lecturer.css";

/** The projector window's last message, and whether that window is still open. */
interface ProjectorState {
  readonly lecture: LectureView | undefined;
  readonly isConnected: boolean;
}

function useProjectorChannel(id: LectureId): readonly [ProjectorState, (request: LecturerWindowMessage) => void] {
  const [projector, setProjector] = useState<ProjectorState>({ lecture: undefined, isConnected: false });
  const line = useRef<WindowChannel<LecturerWindowMessage>>(undefined);
  useEffect(() => {
    const channel = connectToProjectorWindow(id, (message) =>
      setProjector(({ lecture }) =>
        message.kind === "shows" ? { lecture: message.lecture, isConnected: true } : { lecture, isConnected: false },
      ),
    );
    line.current = channel;
    channel.send({ kind: "hello" });
    return () => channel.close();
  }, [id]);
  return [projector, (request) => line.current?.send(request)];
}

interface SideProps {
  readonly lecture: LectureView;
  readonly send: (request: LecturerWindowMessage) => void;
}

function ProjectorColumn({ lecture, send }: SideProps) {
  const {
    title,
    more,
    place,
    question,
    isBlack,
    next,
    otherVote,
    talkingSince,
    room: classSession,
    isVoting,
    advice,
  } = lecture;
  const press = (button: PresenterButton) => () => send({ kind: "press", press: button });
  return (
    <section className="column gap-4" aria-labelledby="lecturer-class">
      <div className="justify-between muted flex gap-0">
        <h2 id="lecturer-class" className="small">
          The class sees
        </h2>
        <p>{place}</p>
      </div>
      <div className="lecturer-words box pad-y-4 pad-x-4" role="status" data-black={isBlack ? "" : undefined}>
        {isBlack ? <p className="large bold">A black screen.</p> : null}
        {classSession?.showsCode === true && !isBlack ? <p className="large bold">The join code.</p> : null}
        <p>{lecture.premise}</p>
        <p className="large bold">{title}</p>
        <p>{more}</p>
        <CommonMistakeNote lecture={lecture} onTry={press("try")} />
        {lecture.numbers === "" ? null : <p className="pad-y-2">{lecture.numbers}</p>}
        {talkingSince === null ? null : (
          <p>
            Discussion time <ElapsedTime startedAt={talkingSince} name="Discussion time" />
          </p>
        )}
      </div>
      <ExerciseActions actions={lecture.actions} />
      <VoteCountList
        lecture={lecture}
        onCount={(optionIndex, count) => send({ kind: "count", question, place: optionIndex, hands: count ?? null })}
      />
      {isVoting && (classSession !== null || advice !== "") ? (
        <p className="lecturer-advice">
          {classSession === null ? null : `${classSession.answered} of ${classSession.here} answered by phone. `}
          <strong>{advice}</strong>
        </p>
      ) : null}
      {classSession?.isPlaying === true ? (
        <p className="lecturer-advice">{`${classSession.answered} of ${classSession.here} submitted. Reveal closes the exercise.`}</p>
      ) : null}
      <div className="lecturer-actions stack two-columns gap-3">
        <Button onClick={press("back")}>Back</Button>
        <Button className="large" kind="main" disabled={next === ""} onClick={press("next")}>
          {next || place || "Next"}
        </Button>
        <Button className="inverts" aria-pressed={isBlack} onClick={press("black")}>
          Black screen
        </Button>
        <Button disabled={otherVote === ""} onClick={() => send({ kind: "voteAgain", question })}>
          {otherVote === "" ? "Vote again" : otherVote}
        </Button>
      </div>
    </section>
  );
}

function Part({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  const id = useId();
  return (
    <section className="divided" aria-labelledby={id}>
      <h2 id={id} className="small">
        {title}
      </h2>
      {children}
    </section>
  );
}

function Phones({ classSession, send }: { readonly classSession: ClassSessionView } & Pick<SideProps, "send">) {
  return (
    <Part title="Phones">
      <p className={classSession.trouble === "" ? undefined : "warning"}>
        {classSession.trouble || classSession.following || describeAttendance(classSession)}
      </p>
      {classSession.customers === "" ? null : <p className="bold">{classSession.customers}</p>}
      <div className="lecturer-actions stack two-columns gap-3 pad-y-2">
        <Button onClick={() => send({ kind: "press", press: "code" })}>
          {classSession.showsCode ? "Hide the join code" : "Show the join code"}
        </Button>
        <Button onClick={() => send({ kind: "press", press: "door" })}>
          {classSession.isDoorOpen ? "Lock the session" : "Unlock the session"}
        </Button>
        {classSession.tell === "" ? null : (
          <Button className="whole-row" onClick={() => send({ kind: "press", press: "tell" })}>
            {classSession.tell}
          </Button>
        )}
      </div>
    </Part>
  );
}

function NotesColumn({ lecture, send }: SideProps) {
  const { answer, notes, coming, room: classSession } = lecture;
  return (
    <div className="column gap-4 large">
      <Part title="Notes">
        {answer === "" ? null : (
          <p className="pad-y-1">
            Correct answer: <strong>{answer}</strong>
          </p>
        )}
        <p>{notes === "" ? "This scene has no notes." : notes}</p>
      </Part>
      {coming === "" ? null : (
        <Part title="Up next">
          <p>{coming}</p>
        </Part>
      )}
      {classSession === null ? null : <Phones classSession={classSession} send={send} />}
    </div>
  );
}

/** Shown when there is no presentation, with a link that reopens it. */
function PresentationClosed({ id, lesson }: { readonly id: LectureId; readonly lesson: string }) {
  const address = new URL(location.pathname, location.href);
  address.searchParams.set("present", id);
  if (lesson !== "") address.searchParams.set("lesson", lesson);
  return (
    <div className="gap-4 flex wrap items-baseline whole-row" role="status">
      <p>Nothing is being presented. Press F in the projector window, or open a new one.</p>
      <a className="button" data-kind="main" href={address.href} target="_blank" rel="noreferrer">
        Open the presentation
      </a>
    </div>
  );
}

function ConnectedWindow({ id }: { readonly id: LectureId }) {
  const [{ lecture, isConnected }, send] = useProjectorChannel(id);
  const isBlack = useEffectEvent(() => lecture?.isBlack === true);
  const onPress = useEffectEvent((press: PresenterButton) => send({ kind: "press", press }));
  const onKey = useEffectEvent((key: string) => {
    if (key === "v") send({ kind: "voteAgain", question: lecture?.question ?? "" });
    return key === "v";
  });
  useEffect(() => installPresenterKeys({ isBlack, onPress, onKey }), []);
  return (
    <main className="lecturer stack medium wrap-anywhere full-height overflow-auto">
      <h1 className="sr-only">The lecturer’s window</h1>
      {isConnected ? null : <PresentationClosed id={id} lesson={lecture?.lesson ?? ""} />}
      {lecture === undefined || !isConnected ? null : (
        <>
          <LectureClock lecture={lecture} />
          <ProjectorColumn lecture={lecture} send={send} />
          <NotesColumn lecture={lecture} send={send} />
        </>
      )}
    </main>
  );
}

/** `lectureId` is the lecture id from the URL. The window follows the system theme. */
function LecturerWindow({ lectureId }: { readonly lectureId: string }) {
  const theme = resolveTheme("system", useMediaQuery("(prefers-color-scheme: dark)"));
  useEffect(() => {
    document.documentElement.dataset.theme = theme;
    document.title = "Lecturer’s window · Replicascope";
  }, [theme]);
  if (isLectureId(lectureId)) return <ConnectedWindow id={lectureId} />;
  return (
    <main className="lecturer stack medium wrap-anywhere full-height overflow-auto">
      <p role="status">This URL does not belong to a lecture. Open the lecturer’s window from the presentation.</p>
    </main>
  );
}

/** Renders the lecturer's window into `container`. `lectureId` comes from the URL. */
export function mountLecturerWindow(container: HTMLElement, lectureId: string): void {
  createRoot(container).render(<LecturerWindow lectureId={lectureId} />);
}
