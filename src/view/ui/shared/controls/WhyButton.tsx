import { CircleHelp } from "lucide-react";
import type { ReactNode } from "react";
import type { WhyQuestion } from "../../../../model/protocol/events/chronicle.ts";
import { useViewState } from "../hooks/appContext.ts";

interface WhyButtonProps {
  readonly question: WhyQuestion;
  /** A description of the event in question, such as "r2 leads term 2". */
  readonly eventText: string;
  /** Content of the button instead of the question mark. */
  readonly children?: ReactNode;
}

/** A button that asks why something happened. The message diagram shows the answer. */
export function WhyButton({ question, eventText, children }: WhyButtonProps) {
  const askWhy = useViewState((state) => state.askWhy);
  return (
    <button
      type="button"
      className="why-button faint rounded"
      aria-label={`Why? ${eventText}`}
      title="Why?"
      onClick={() => askWhy(question)}
    >
      {children ?? <CircleHelp size={14} aria-hidden="true" />}
    </button>
  );
}
