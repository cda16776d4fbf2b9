/** The lecturer's own window. Its data come from the window that the class sees, and every press goes there. */
import { type ReactNode, useEffect, useEffectEvent, useId, useRef, useState } from "react";
import { createRoot } from "react-dom/client";
import "../styles/page.css";
import "../styles/controls.css";
import { isLectureId, type LectureId, type Press } from "../../store/presenting.ts";
import { Button } from "../controls/Button.tsx";
import { resolveTheme } from "../theme.ts";
import { useMedia } from "../useMedia.ts";
import { listenToClicker } from "./clicker.ts";
import { Hands, Refutation } from "./Hands.tsx";
import { type LectureRoom, type LectureView, lineOfLecturer, type WindowLine, type Wish } from "./messages.ts";
import { ElapsedTime, Times } from "./Times.tsx";
import { hereWords } from "./tally.ts";
import "./hands.css";
import "./lecturer.css";

/** The last message from the window that the class sees, and whether that window is still open. */
interface Heard {
  readonly lecture: LectureView | undefined;
  readonly isThere: boolean;
}

function useLine(id: LectureId): readonly [Heard, (wish: Wish) => void] {
  const [heard, setHeard] = useState<Heard>({ lecture: undefined, isThere: false });
  const line = useRef<WindowLine<Wish>>(undefined);
  useEffect(() => {
    const opened = lineOfLecturer(id, (message) =>
      setHeard(({ lecture }) =>
        message.kind === "shows" ? { lecture: message.lecture, isThere: true } : { lecture, isThere: false },
      ),
    );
    line.current = opened;
    opened.say({ kind: "hello" });
    return () => opened.close();
  }, [id]);
  return [heard, (wish) => line.current?.say(wish)];
}

interface SideProps {
  readonly lecture: LectureView;
  readonly say: (wish: Wish) => void;
}

function ClassSide({ lecture, say }: SideProps) {
  const { title, more, place, question, isBlack, next, otherVote, talkingSince, room, isVoting, advice } = lecture;
  const press = (pressed: Press) => () => say({ kind: "press", press: pressed });
  return (
    <section className="column gap-4" aria-labelledby="lecturer-class">
      <div className="apart quiet line gap-0">
        <h2 id="lecturer-class" className="small">
          The class sees
        </h2>
        <p>{place}</p>
      </div>
      <div className="lecturer-words box pad-y-4 pad-x-4" role="status" data-black={isBlack ? "" : undefined}>
        {isBlack ? <p className="large bold">A black screen.</p> : null}
        {room?.showsCode === true && !isBlack ? <p className="large bold">The code of the room.</p> : null}
        <p className="large bold">{title}</p>
        <p>{more}</p>
        <Refutation lecture={lecture} onTry={press("try")} />
        {lecture.numbers === "" ? null : <p className="pad-y-2">{lecture.numbers}</p>}
        {talkingSince === null ? null : (
          <p>
            Talking for <ElapsedTime since={talkingSince} name="Talking for" />
          </p>
        )}
      </div>
      <Hands
        lecture={lecture}
        onCount={(at, hands) => say({ kind: "count", question, place: at, hands: hands ?? null })}
      />
      {isVoting && (room !== null || advice !== "") ? (
        <p className="lecturer-advice">
          {room === null ? null : `${room.answered} of ${room.here} answered by phone. `}
          <strong>{advice}</strong>
        </p>
      ) : null}
      {room?.isPlaying === true ? (
        <p className="lecturer-advice">{`${room.answered} of ${room.here} played. Reveal closes the turn.`}</p>
      ) : null}
      <div className="lecturer-verbs rows halves gap-3">
        <Button onClick={press("back")}>Back</Button>
        <Button className="large" kind="main" disabled={next === ""} onClick={press("next")}>
          {next || place || "Next"}
        </Button>
        <Button className="inverts" aria-pressed={isBlack} onClick={press("black")}>
          Black screen
        </Button>
        <Button disabled={otherVote === ""} onClick={() => say({ kind: "voteAgain", question })}>
          {otherVote === "" ? "Vote again" : otherVote}
        </Button>
      </div>
    </section>
  );
}

function Part({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  const id = useId();
  return (
    <section className="part" aria-labelledby={id}>
      <h2 id={id} className="small">
        {title}
      </h2>
      {children}
    </section>
  );
}

function Phones({ room, say }: { readonly room: LectureRoom } & Pick<SideProps, "say">) {
  return (
    <Part title="Phones">
      <p className={room.trouble === "" ? undefined : "late"}>{room.trouble || room.following || hereWords(room)}</p>
      {room.customers === "" ? null : <p className="bold">{room.customers}</p>}
      <div className="lecturer-verbs rows halves gap-3 pad-y-2">
        <Button onClick={() => say({ kind: "press", press: "code" })}>
          {room.showsCode ? "Hide the code" : "Show the code"}
        </Button>
        <Button onClick={() => say({ kind: "press", press: "door" })}>
          {room.isDoorOpen ? "Close the door" : "Open the door"}
        </Button>
        {room.tell === "" ? null : (
          <Button className="whole-row" onClick={() => say({ kind: "press", press: "tell" })}>
            {room.tell}
          </Button>
        )}
      </div>
    </Part>
  );
}

function NotesSide({ lecture, say }: SideProps) {
  const { answer, notes, coming, room } = lecture;
  return (
    <div className="column gap-4 large">
      <Part title="Notes">
        {answer === "" ? null : (
          <p className="pad-y-1">
            The run answers: <strong>{answer}</strong>
          </p>
        )}
        <p>{notes === "" ? "None for this scene." : notes}</p>
      </Part>
      {coming === "" ? null : (
        <Part title="Then">
          <p>{coming}</p>
        </Part>
      )}
      {room === null ? null : <Phones room={room} say={say} />}
    </div>
  );
}

/** The text in place of a closed or ended presentation, with a link that opens it again. */
function Missing({ id, lesson }: { readonly id: LectureId; readonly lesson: string }) {
  const address = new URL(location.pathname, location.href);
  address.searchParams.set("present", id);
  if (lesson !== "") address.searchParams.set("lesson", lesson);
  return (
    <div className="gap-4 line wrap baseline whole-row" role="status">
      <p>The class sees no presentation. Press F in its window, or open another one.</p>
      <a className="button" data-kind="main" href={address.href} target="_blank" rel="noreferrer">
        Open the presentation
      </a>
    </div>
  );
}

function LectureWindow({ id }: { readonly id: LectureId }) {
  const [{ lecture, isThere }, say] = useLine(id);
  const isBlack = useEffectEvent(() => lecture?.isBlack === true);
  const onPress = useEffectEvent((press: Press) => say({ kind: "press", press }));
  const onKey = useEffectEvent((key: string) => {
    if (key === "v") say({ kind: "voteAgain", question: lecture?.question ?? "" });
    return key === "v";
  });
  useEffect(() => listenToClicker({ isBlack, onPress, onKey }), []);
  return (
    <main className="lecturer rows medium breaks tall scrolls">
      <h1 className="only-read">The lecturer’s window</h1>
      {isThere ? null : <Missing id={id} lesson={lecture?.lesson ?? ""} />}
      {lecture === undefined || !isThere ? null : (
        <>
          <Times lecture={lecture} />
          <ClassSide lecture={lecture} say={say} />
          <NotesSide lecture={lecture} say={say} />
        </>
      )}
    </main>
  );
}

/** The window for the lecture whose id is `asked`. It uses the theme of the operating system. */
function Lecturer({ asked }: { readonly asked: string }) {
  const theme = resolveTheme("system", useMedia("(prefers-color-scheme: dark)"));
  useEffect(() => {
    document.documentElement.dataset.theme = theme;
    document.title = "Lecturer’s window · Replicascope";
  }, [theme]);
  if (isLectureId(asked)) return <LectureWindow id={asked} />;
  return (
    <main className="lecturer rows medium breaks tall scrolls">
      <p role="status">This address names no lecture. Press L in the window of the class.</p>
    </main>
  );
}

/** Renders the lecturer's window in `place`. `asked` is the id of a lecture, from the address of the page. */
export function mountLecturer(place: HTMLElement, asked: string): void {
  createRoot(place).render(<Lecturer asked={asked} />);
}
