/** A short message over the stage. It disappears by itself, except while a person reads it or if it has to stay. */
import { X } from "lucide-react";
import { useEffect, useState } from "react";
import { endScript, redoRun, undoRun } from "../../page/runChanges.ts";
import { NOTICE_STAYS } from "../../store/interfaceState.ts";
import { useServices, useView } from "../appContext.ts";
import { useRootMark } from "../rootMark.ts";

const offered = {
  undo: { name: "Undo", act: undoRun },
  redo: { name: "Redo", act: redoRun },
  endScript: { name: "Go on without the story", act: endScript },
};

/** The card with the present notice; empty when there is none. */
export function NoticeCard() {
  const services = useServices();
  const notice = useView((state) => state.notice);
  const dismiss = useView((state) => state.dismissNotice);
  const [isRead, setRead] = useState(false);
  useRootMark("notice", notice === undefined ? undefined : "");
  // The script has already ended by itself, so the offer to end it is no longer valid.
  const isOutdated = useView(({ travelled }) => notice?.offers === "endScript" && travelled.scriptEnd === undefined);
  useEffect(() => {
    if (isOutdated) dismiss();
  }, [isOutdated, dismiss]);
  useEffect(() => {
    // The browser reports no event when a message disappears below the pointer.
    if (notice === undefined) setRead(false);
    if (notice === undefined || notice.stays || isRead) return undefined;
    const timer = setTimeout(dismiss, NOTICE_STAYS);
    return () => clearTimeout(timer);
  }, [notice, isRead, dismiss]);
  if (notice === undefined) return null;
  const offer = notice.offers === undefined ? undefined : offered[notice.offers];
  return (
    <div
      className="card row gap-3 box pad-y-1 pad-x-2"
      role="group"
      aria-label="Message"
      onPointerEnter={() => setRead(true)}
      onPointerLeave={() => setRead(false)}
      onFocus={() => setRead(true)}
      onBlur={() => setRead(false)}
    >
      <p>{notice.text}</p>
      {offer === undefined ? null : (
        <button type="button" className="button" onClick={() => void offer.act(services)}>
          {offer.name}
        </button>
      )}
      <button type="button" className="button" data-kind="icon" aria-label="Dismiss this message" onClick={dismiss}>
        <X size={16} aria-hidden="true" />
      </button>
    </div>
  );
}
