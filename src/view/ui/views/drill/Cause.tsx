import type { ReactNode } from "react";
import type { TrialExplanation } from "../../../../drill/causeText.ts";

/** Emphasises the settings, which the sentences name in brackets. */
export function Cause({ cause = "", blamed }: Pick<TrialExplanation, "cause" | "blamed">): ReactNode {
  const names = blamed.flatMap((option) => option.names);
  return cause
    .split(/(?<=\()([^()]+)(?=\))/)
    .map((part, index) =>
      index % 2 === 1 && names.some((name) => part.startsWith(name)) ? <strong key={index}>{part}</strong> : part,
    );
}
