import { type ReactNode, type RefObject, useEffect, useRef, useState } from "react";
import { useRootMark } from "../rootMark.ts";
import "./course.css";

interface CoursePanelProps {
  readonly name: string;
  /** The step of the lesson; undefined in a free run. */
  readonly step?: string | undefined;
  /** A name for the present step. When it changes, the panel scrolls to the first line of its text. */
  readonly place?: string | undefined;
  /** True while the bar at the top of the page must hide the settings. */
  readonly covers?: boolean | undefined;
  readonly head?: ReactNode;
  readonly told: ReactNode;
  /** The controls below the text. */
  readonly children?: ReactNode;
}

/** True while the element `end` is scrolled out of sight. */
function useIsCut(end: RefObject<Element | null>): boolean {
  const [isCut, setCut] = useState(false);
  useEffect(() => {
    const observer = new IntersectionObserver((seen) => setCut(seen.at(-1)?.isIntersecting === false));
    if (end.current !== null) observer.observe(end.current);
    return () => observer.disconnect();
  }, [end]);
  return isCut;
}

/** The panel beside the stage for a lesson or a free run: a line at its top, a text that may scroll, and controls. */
export function CoursePanel({ name, step, place = "", covers = false, head, told, children }: CoursePanelProps) {
  const text = useRef<HTMLDivElement>(null);
  const end = useRef<HTMLSpanElement>(null);
  const isCut = useIsCut(end);
  useRootMark("lesson", step ?? "");
  useRootMark("covers", covers ? "" : undefined);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new place has a new text
  useEffect(() => {
    if (text.current !== null) text.current.scrollTop = 0;
  }, [place]);
  return (
    <section className="course column breaks tall low" aria-label={name} data-step={step}>
      <div className="row gap-1 fixed target">{head}</div>
      <div className="course-told scroller rows gap-3" ref={text}>
        {told}
        <span className="course-end" ref={end} />
      </div>
      <div className="course-act rows gap-3 fixed" data-more={isCut ? "" : undefined}>
        {children}
      </div>
    </section>
  );
}
