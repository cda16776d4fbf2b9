/** The progress of reading a file, loading the model or embedding texts. */
import { type ReactNode, useEffect, useRef } from "react";
import { plural } from "../../../../base/formatText.ts";
import { Button } from "../../shared/controls/Button.tsx";
import type { ImportTask } from "./useFileImport.ts";

function formatTimeLeft(seconds: number): string {
  return seconds < 90 ? plural(Math.max(1, Math.round(seconds)), "second") : plural(Math.round(seconds / 60), "minute");
}

interface ImportProgressProps {
  readonly task: ImportTask;
  readonly onCancel: () => void;
}

export function ImportProgress({ task, onCancel }: ImportProgressProps): ReactNode {
  const { verb, name, fraction, secondsLeft } = task;
  const cancel = useRef<HTMLButtonElement>(null);
  useEffect(() => cancel.current?.focus(), []);
  return (
    <div className="stack gap-3">
      {/* Screen readers announce only the task, not each step of its progress. */}
      <p role="status">
        {verb} {name}…
      </p>
      <progress className="full-width" max={1} value={fraction} aria-label={`Progress ${verb.toLowerCase()} ${name}`} />
      <p className="tabular-nums">
        {fraction === undefined ? "\u00a0" : `${Math.floor(fraction * 100)}%`}
        {secondsLeft === undefined ? "" : `, about ${formatTimeLeft(secondsLeft)} left`}
      </p>
      <Button className="self-start" ref={cancel} onClick={onCancel}>
        Cancel
      </Button>
    </div>
  );
}
