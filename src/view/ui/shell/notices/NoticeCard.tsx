/** A short notification beside the stage. It dismisses itself unless it is sticky, hovered or focused. */

import { X } from "lucide-react";
import { useEffect, useState } from "react";
import { endScript, redoRun, undoRun } from "../../../controllers/runLifecycle.ts";
import { NOTICE_DURATION_MS, type Notice } from "../../../store/notices/noticeState.ts";
import { LARGE_VIEWPORT } from "../../shared/browser/breakpoints.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { IconButton } from "../../shared/controls/IconButton.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { useMediaQuery } from "../../shared/hooks/useMediaQuery.ts";
import { useRootAttribute } from "../../shared/hooks/useRootAttribute.ts";

const NOTICE_ACTIONS = {
  undo: { name: "Undo", perform: undoRun },
  redo: { name: "Redo", perform: redoRun },
  endScript: { name: "Stop scripted events", perform: endScript },
};

/**
 * A notice that offers Undo says what was done, and then where the previous run is saved. A small viewport shows only
 * the first sentence, unless the notice asks to be shown in full.
 */
function NoticeText({ notice: { text, action, isShownInFull } }: { readonly notice: Notice }) {
  const isShortened = !useMediaQuery(LARGE_VIEWPORT) && action === "undo" && !isShownInFull;
  const end = isShortened ? text.search(/\. [A-Z]/) + 1 : 0;
  if (end === 0) return <p>{text}</p>;
  return (
    <p>
      {text.slice(0, end)}
      <span className="sr-only">{text.slice(end)}</span>
    </p>
  );
}

export function NoticeCard() {
  const services = useServices();
  const notice = useViewState((state) => state.notice);
  const dismiss = useViewState((state) => state.dismissNotice);
  const [isRead, setRead] = useState(false);
  useRootAttribute("notice", notice === undefined ? undefined : "");
  // The script has already ended by itself, so the offer to end it is no longer valid.
  const isOutdated = useViewState(({ extent }) => notice?.action === "endScript" && extent.scriptEnd === undefined);
  useEffect(() => {
    if (isOutdated) dismiss();
  }, [isOutdated, dismiss]);
  useEffect(() => {
    // The browser reports no event when a message disappears below the pointer.
    if (notice === undefined) setRead(false);
    if (notice === undefined || notice.isSticky || isRead) return undefined;
    const timer = setTimeout(dismiss, NOTICE_DURATION_MS);
    return () => clearTimeout(timer);
  }, [notice, isRead, dismiss]);
  if (notice === undefined) return null;
  const offer = notice.action === undefined ? notice.offer : NOTICE_ACTIONS[notice.action];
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
      {offer === undefined ? null : <Button onClick={() => void offer.perform(services)}>{offer.name}</Button>}
      <IconButton name="Dismiss this message" Icon={X} size={16} onClick={dismiss} />
    </div>
  );
}
