/** The wall-clock timers and timetable of a lecture. */
import { useEffect, useState } from "react";
import type { LecturePlan, LectureView } from "./windowChannel.ts";

const MINUTE_MS = 60_000;

/** Milliseconds as minutes and seconds, such as "7:05". */
function formatMinutes(milliseconds: number): string {
  const totalSeconds = Math.max(0, Math.floor(milliseconds / 1_000));
  return `${Math.floor(totalSeconds / 60)}:${String(totalSeconds % 60).padStart(2, "0")}`;
}

/** Returns `Date.now()`, updated every second. */
function useWallClock(): number {
  const [now, setNow] = useState(() => Date.now());
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), 1_000);
    return () => clearInterval(timer);
  }, []);
  return now;
}

/** Shows the time elapsed since the epoch timestamp `startedAt`. */
export function ElapsedTime({ startedAt, name }: { readonly startedAt: number; readonly name: string }) {
  const now = useWallClock();
  return (
    <span role="timer" aria-label={name}>
      {formatMinutes(now - startedAt)}
    </span>
  );
}

/** Shows the lessons in proportion to their planned lengths, with a marker at the current minute. */
function Timetable({ plan, minute }: { readonly plan: LecturePlan; readonly minute: number }) {
  const { lessons, whole } = plan;
  if (lessons.length === 0) return null;
  return (
    <div className="grow-wide relative self-centre">
      <ol className="flex gap-0" aria-label="Lessons">
        {lessons.map(({ say, until, isOpen }, index) => (
          <li
            key={say}
            className="inverts min-w-0 box pad-x-2"
            aria-current={isOpen ? "step" : undefined}
            style={{ flexGrow: until - (lessons[index - 1]?.until ?? 0) }}
          >
            <span className="bold block">
              <span className="sr-only">Lesson </span>
              {say}
            </span>
            <span className="small block text-right">
              <span className="sr-only">until </span>
              {formatMinutes(until * MINUTE_MS)}
            </span>
          </li>
        ))}
      </ol>
      <span
        className="lecturer-now"
        style={{ left: `${(100 * Math.min(minute, whole)) / whole}%` }}
        aria-hidden="true"
      />
    </div>
  );
}

/** Shows the elapsed time, the timetable, and how far the lecture is behind schedule. */
export function LectureClock({ lecture }: { readonly lecture: LectureView }) {
  const now = useWallClock();
  const { began, plan } = lecture;
  const elapsedMs = now - began;
  const behindMs = plan === null ? 0 : elapsedMs - plan.scene * MINUTE_MS;
  const name = plan === null || plan.lessons.length > 0 ? "Lecture" : "Lesson";
  return (
    <header className="gap-4 flex wrap items-baseline whole-row">
      <p className="lecturer-clock bold">
        <ElapsedTime startedAt={began} name={name} />
      </p>
      {plan === null ? null : (
        <>
          <p>
            of {formatMinutes(plan.whole * MINUTE_MS)}
            <br />
            this scene ends at {formatMinutes(plan.scene * MINUTE_MS)}
          </p>
          {behindMs >= 1_000 ? (
            <strong className="lecturer-over rounded">{formatMinutes(behindMs)} behind</strong>
          ) : null}
          <Timetable plan={plan} minute={elapsedMs / MINUTE_MS} />
        </>
      )}
    </header>
  );
}
