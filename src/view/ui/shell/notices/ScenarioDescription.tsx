/** A scenario's description, with its sources if it is a textbook figure. */
import type { ReactNode } from "react";
import { listSourceNotes } from "../../../../data/figures/figures.ts";

export default function ScenarioDescription({
  name,
  about,
}: {
  readonly name: string;
  readonly about: string;
}): ReactNode {
  return [about, ...listSourceNotes(name)].map((paragraph) => (
    <p key={paragraph} className="pad-x-1 pad-y-1">
      {paragraph}
    </p>
  ));
}
