import { useEffect, useRef, useState } from "react";
import { Button } from "./Button.tsx";
import "./missing.css";

interface MissingPartProps {
  /** The name of the part as the subject of a sentence, such as "The map". */
  readonly name: string;
  /** The error with which the part has failed; undefined if its code could not be loaded. */
  readonly error?: string | undefined;
  readonly onRetry: () => void;
}

/** Reloads the page if the server answers. Otherwise it returns false, because the page could not be loaded again. */
async function reloadIfServed(): Promise<boolean> {
  try {
    const { ok } = await fetch(location.pathname, { method: "HEAD", cache: "no-store" });
    if (ok) location.reload();
    return ok;
  } catch {
    return false;
  }
}

/** A message in place of a part of the page that could not be loaded or has failed. */
export function MissingPart({ name, error, onRetry }: MissingPartProps) {
  const [isUnserved, setUnserved] = useState(false);
  const reload = async () => setUnserved(!(await reloadIfServed()));
  return (
    <div className="missing rows starts pad-y-4 pad-x-4" role="alert">
      <p>
        {error === undefined
          ? `${name} could not be loaded. The network is away, or the server has a newer version of this page.`
          : `${name} stopped with an error: ${error}`}
      </p>
      <p className="note">
        {isUnserved
          ? "The server does not answer. This page stays open, since it could not be loaded again now."
          : error === undefined
            ? "The run goes on. This part is asked for again until it is there."
            : "The run goes on."}
      </p>
      <div className="buttons">
        <Button kind="main" onClick={onRetry}>
          Try again
        </Button>
        <Button onClick={() => void reload()}>Reload the page</Button>
      </div>
    </div>
  );
}

interface MissingDialogProps extends MissingPartProps {
  readonly onClose: () => void;
}

/** The message for a missing part that opens over the page. The browser's own dialog needs no further code. */
export function MissingDialog({ onClose, ...part }: MissingDialogProps) {
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => dialog.current?.showModal(), []);
  return (
    <dialog ref={dialog} className="popup ink pad-y-3 pad-x-3" aria-label={`${part.name} is missing`} onClose={onClose}>
      <MissingPart {...part} />
      <Button onClick={onClose}>Close</Button>
    </dialog>
  );
}
