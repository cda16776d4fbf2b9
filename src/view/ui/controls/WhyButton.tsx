import { CircleHelp } from "lucide-react";
import type { ReactNode } from "react";
import type { WhyQuestion } from "../../../model/protocol/chronicle.ts";
import { useView } from "../hooks/appContext.ts";
import { useUnsupportedReason } from "../hooks/useUnsupportedReason.ts";

interface WhyButtonProps {
  readonly question: WhyQuestion;
  /** A description of the event in question, such as "r2 leads term 2". */
  readonly about: string;
  /** Content of the button instead of the question mark. */
  readonly children?: ReactNode;
}

/** A button that asks why something happened. The space-time diagram shows the answer. */
export function WhyButton({ question, about, children }: WhyButtonProps) {
  const askWhy = useView((state) => state.askWhy);
  // A press then shows the reason in a notice, because a touch screen has no tooltips.
  const unsupported = useUnsupportedReason("spacetime");
  return (
    <button
      type="button"
      className="why-button faint round"
      aria-label={`Why? ${about}`}
      aria-disabled={unsupported !== undefined}
      title={unsupported ?? "Why?"}
      onClick={() => askWhy(question)}
    >
      {children ?? <CircleHelp size={14} aria-hidden="true" />}
    </button>
  );
}
