import type { ReactNode } from "react";
import { movedWords } from "../../page/dragWords.ts";
import { movedDrag } from "../../store/dragging.ts";
import { useView } from "../appContext.ts";
import "./numbers.css";

interface MovedWordsProps {
  /** The classes of the element around `children`, of the answer, and of the line below it. */
  readonly className?: string;
  readonly title: string;
  readonly more: string;
  /** The words about the open run. */
  readonly children: ReactNode;
}

/** The answer for a moved number, in the place of other words. These keep their room, so that the number stays under the pointer. */
export function MovedWords({ className, title, more, children }: MovedWordsProps) {
  const moved = useView(movedDrag);
  const words = moved && movedWords(moved);
  return (
    <div className="drag-words" data-moved={words === undefined ? undefined : ""}>
      <div className={className}>{children}</div>
      <div className="rows" aria-live="polite" aria-atomic="true">
        {words === undefined ? null : (
          <>
            <h2 className={title}>{words.title}</h2>
            <p className={more}>{words.more}</p>
          </>
        )}
      </div>
    </div>
  );
}
