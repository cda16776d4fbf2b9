import type { ReactNode } from "react";
import type { TrialExplanation } from "../../../../drill/causeText.ts";

/** Emphasises the settings, which the sentences name in brackets. */
export function Cause({ cause = "", blamed }: Pick<TrialExplanation, "cause" | "blamed">): ReactNode {
  const names = blamed.flatMap((option) => option.names);
  return cause
    .split(/(?<=\()([^()]+)(?=\))/)
    .map((piece, at) =>
      at % 2 === 1 && names.some((name) => piece.startsWith(name)) ? <strong key={at}>{piece}</strong> : piece,
    );
}
