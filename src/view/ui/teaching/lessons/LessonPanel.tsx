import { type ReactNode, type RefObject, useEffect, useRef, useState } from "react";
import { useRootAttribute } from "../../shared/hooks/useRootAttribute.ts";
import "./lesson.css";

interface LessonPanelProps {
  readonly name: string;
  /** The current step of the lesson, or undefined in the sandbox. */
  readonly step?: string | undefined;
  /** Identifies the current step. The text scrolls back to the top when this changes. */
  readonly stepKey?: string | undefined;
  /** True to hide the toolbar's settings, which would give away the answer. */
  readonly coversToolbar?: boolean | undefined;
  readonly head?: ReactNode;
  readonly narration: ReactNode;
  /** The controls below the text. */
  readonly children?: ReactNode;
}

function useIsOutOfView(end: RefObject<Element | null>): boolean {
  const [isOutOfView, setOutOfView] = useState(false);
  useEffect(() => {
    const observer = new IntersectionObserver((entries) => setOutOfView(entries.at(-1)?.isIntersecting === false));
    if (end.current !== null) observer.observe(end.current);
    return () => observer.disconnect();
  }, [end]);
  return isOutOfView;
}

/** The panel layout shared by lessons, puzzles and the sandbox: a header, scrollable text and controls. */
export function LessonPanel({
  name,
  step,
  stepKey = "",
  coversToolbar = false,
  head,
  narration,
  children,
}: LessonPanelProps) {
  const text = useRef<HTMLDivElement>(null);
  const end = useRef<HTMLSpanElement>(null);
  const isOutOfView = useIsOutOfView(end);
  useRootAttribute("lesson", step ?? "");
  useRootAttribute("covers", coversToolbar ? "" : undefined);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new place has a new text
  useEffect(() => {
    if (text.current !== null) text.current.scrollTop = 0;
  }, [stepKey]);
  return (
    <section className="lesson column wrap-anywhere full-height min-h-0" aria-label={name} data-step={step}>
      <div className="row gap-1 flex-none tap-target">{head}</div>
      <div className="lesson-narration scroll-y stack gap-3" ref={text}>
        {narration}
        <span className="lesson-end" ref={end} />
      </div>
      <div className="lesson-actions stack gap-3 flex-none" data-more={isOutOfView ? "" : undefined}>
        {children}
      </div>
    </section>
  );
}
