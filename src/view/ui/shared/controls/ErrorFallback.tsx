/** Fallbacks for a component that failed to load or threw an error. */
import { useEffect, useRef, useState } from "react";
import { Button } from "./Button.tsx";
import "./missing.css";

interface ErrorFallbackProps {
  /** The name of the part as the subject of a sentence, such as "The map". */
  readonly name: string;
  /** The error that the component threw, or undefined if its code failed to load. */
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

/** Explains the failure and offers to retry or reload. */
export function ErrorFallback({ name, error, onRetry }: ErrorFallbackProps) {
  const [isUnserved, setUnserved] = useState(false);
  const reload = async () => setUnserved(!(await reloadIfServed()));
  return (
    <div className="missing stack justify-start pad-y-4 pad-x-4" role="alert">
      <p>
        {error === undefined
          ? `${name} could not be loaded. You may be offline, or this page may have been updated.`
          : `${name} stopped with an error: ${error}`}
      </p>
      <p className="note">
        {isUnserved
          ? "The server is not responding, so the page was not reloaded."
          : error === undefined
            ? "The run continues. Loading will be retried automatically."
            : "The run continues."}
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

interface ErrorFallbackDialogProps extends ErrorFallbackProps {
  readonly onClose: () => void;
}

/** The fallback for a dialog or popup. It uses a native dialog, which needs no more code to be loaded. */
export function ErrorFallbackDialog({ onClose, ...part }: ErrorFallbackDialogProps) {
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => dialog.current?.showModal(), []);
  return (
    <dialog
      ref={dialog}
      className="popup text-main pad-y-3 pad-x-3"
      aria-label={`${part.name} is unavailable`}
      onClose={onClose}
    >
      <ErrorFallback {...part} />
      <Button onClick={onClose}>Close</Button>
    </dialog>
  );
}
