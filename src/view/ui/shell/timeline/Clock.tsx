/**
 * The virtual clock, which becomes a "go to time" field when clicked. It updates outside React, with each key frame.
 */
import { useEffect, useRef, useState } from "react";
import { formatClock } from "../../../../base/formatTime.ts";
import { ZERO } from "../../../../base/units.ts";
import { seekTo } from "../../../controllers/timeline/seek.ts";
import { parseTimeInput, TIME_INPUT_HELP } from "../../../layout/timeline/parseTimeInput.ts";
import { formatShortcut } from "../../shared/actions/performAction.ts";
import { Tooltip } from "../../shared/controls/Tooltip.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";

/** Number of characters up to which the clock's text has its usual size. Runs of an hour or more have longer texts. */
const MAX_FULL_SIZE_LENGTH = 9;

function RunningClock() {
  const { frames } = useServices();
  const element = useRef<HTMLDivElement>(null);
  useEffect(() => {
    let shownText = "";
    return frames.subscribe(({ virtualNow }, isKeyFrame) => {
      if (!isKeyFrame) return;
      const text = formatClock(virtualNow);
      if (text === shownText || element.current === null) return;
      element.current.textContent = text;
      element.current.toggleAttribute("data-long", text.length > MAX_FULL_SIZE_LENGTH);
      shownText = text;
    });
  }, [frames]);
  return (
    <div
      className="time-clock large bold nowrap"
      ref={element}
      role="timer"
      aria-live="off"
      aria-label="Virtual time"
    />
  );
}

/** Enter seeks to the typed time, and Escape cancels. */
function TimeInput({ onClose }: { readonly onClose: () => void }) {
  const services = useServices();
  const now = services.frames.latest?.virtualNow ?? ZERO;
  const [text, setText] = useState(() => formatClock(now).replace(" s", ""));
  const [isWrong, setWrong] = useState(false);
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => field.current?.select(), []);
  const submit = () => {
    const at = parseTimeInput(text, now);
    if (at === undefined) {
      setWrong(true);
      field.current?.setCustomValidity(TIME_INPUT_HELP);
      field.current?.reportValidity();
      return;
    }
    onClose();
    void seekTo(services, at);
  };
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        submit();
      }}
    >
      <input
        ref={field}
        className="field-input bold"
        aria-label="Jump to time"
        aria-invalid={isWrong}
        title={isWrong ? TIME_INPUT_HELP : undefined}
        value={text}
        inputMode="decimal"
        autoComplete="off"
        onChange={({ target }) => {
          setText(target.value);
          setWrong(false);
          target.setCustomValidity("");
        }}
        onBlur={onClose}
        onKeyDown={(event) => {
          if (event.key !== "Escape") return;
          event.preventDefault();
          onClose();
        }}
      />
    </form>
  );
}

export function Clock() {
  const requests = useViewState((state) => state.clockFocusRequests);
  const [handled, setAnswered] = useState(requests);
  const isTyped = requests !== handled;
  const { store } = useServices();
  const openInput = () => store.getState().askForTime();
  return (
    <div className="time-clock-box relative">
      {isTyped ? <TimeInput onClose={() => setAnswered(requests)} /> : <RunningClock />}
      {isTyped ? null : (
        <Tooltip text={`Jump to a time (${formatShortcut("j")})`}>
          <button
            type="button"
            className="time-clock-open fill-parent"
            aria-label="Jump to a time"
            onClick={openInput}
          />
        </Tooltip>
      )}
    </div>
  );
}
