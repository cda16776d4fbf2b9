import type { ReactNode } from "react";
import { describeWhatIfResult } from "../../../controllers/lessons/whatIfHeadline.ts";
import { selectActiveWhatIf } from "../../../store/lessons/whatIfState.ts";
import { useViewState } from "../../shared/hooks/appContext.ts";
import "./whatIf.css";

interface WhatIfAnswerProps {
  /**
   * `className`, `title` and `detail` are the CSS classes of the children's wrapper, the answer and its detail line.
   */
  readonly className?: string;
  readonly title: string;
  readonly detail: string;
  /** The text about the real run. */
  readonly children: ReactNode;
}

/**
 * Shows the what-if answer over its children. They keep their space, so that the dragged value stays under the pointer.
 */
export function WhatIfAnswer({ className, title, detail, children }: WhatIfAnswerProps) {
  const whatIf = useViewState(selectActiveWhatIf);
  const text = whatIf && describeWhatIfResult(whatIf);
  return (
    <div className="what-if-words" data-moved={text === undefined ? undefined : ""}>
      <div className={className}>{children}</div>
      <div className="stack" aria-live="polite" aria-atomic="true">
        {text === undefined ? null : (
          <>
            <h2 className={title}>{text.title}</h2>
            <p className={detail}>{text.more}</p>
          </>
        )}
      </div>
    </div>
  );
}
