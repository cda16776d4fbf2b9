/** A short message over the stage. It disappears by itself, except while a person reads it or if it has to stay. */
import { X } from "lucide-react";
import { useEffect, useState } from "react";
import { endScript, redoRun, undoRun } from "../../page/runChanges.ts";
import { NOTICE_STAYS, type Notice } from "../../store/interfaceState.ts";
import { useServices, useView } from "../appContext.ts";
import { Button } from "../controls/Button.tsx";
import { IconButton } from "../controls/IconButton.tsx";
import { useRootMark } from "../rootMark.ts";
import { useMedia } from "../useMedia.ts";
import { LARGE } from "../windows.ts";

const offered = {
  undo: { name: "Undo", act: undoRun },
  redo: { name: "Redo", act: redoRun },
  endScript: { name: "Go on without the story", act: endScript },
};

/**
 * The text of a notice. One that offers Undo says first what was done, and then where the former run is kept. A small
 * window needs that room for the next step, and shows only the first sentence.
 */
function NoticeText({ notice: { text, offers } }: { readonly notice: Notice }) {
  const end = !useMedia(LARGE) && offers === "undo" ? text.search(/\. [A-Z]/) + 1 : 0;
  if (end === 0) return <p>{text}</p>;
  return (
    <p>
      {text.slice(0, end)}
      <span className="only-read">{text.slice(end)}</span>
    </p>
  );
}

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
      <NoticeText notice={notice} />
      {offer === undefined ? null : <Button onClick={() => void offer.act(services)}>{offer.name}</Button>}
      <IconButton name="Dismiss this message" Icon={X} size={16} onClick={dismiss} />
    </div>
  );
}
