import { Check, Copy, Share2 } from "lucide-react";
import { useRef, useState } from "react";
import { getPageUrl } from "../browser/pageUrl.ts";
import { Button } from "./Button.tsx";
import { copyToClipboard } from "./clipboard.ts";
import { Field } from "./Field.tsx";

/** Returns the page's URL with this fragment and no query, which could request a different run. */
export function buildShareUrl(fragment: string): string {
  return `${getPageUrl()}#${fragment}`;
}

/** The button that opens the share sheet of the device. If the browser refuses that, `onRefused` is called. */
function SendButton({ address, onRefused }: { readonly address: string; readonly onRefused: () => void }) {
  const send = () =>
    navigator.share({ url: address }).catch((error: unknown) => {
      const isCancelled = error instanceof DOMException && error.name === "AbortError";
      if (!isCancelled) onRefused();
    });
  return (
    <Button kind="main" onClick={() => void send()}>
      <Share2 size={16} aria-hidden="true" />
      Send…
    </Button>
  );
}

interface LinkFieldProps {
  readonly address: string;
  readonly label?: string;
  /** The text below the field. By default it says that the whole run is in the link. */
  readonly note?: string | undefined;
  /** True for the primary link, which gets a highlighted Copy button or a button for the device's share sheet. */
  readonly isPrimary?: boolean;
  /** The word for the copied text in messages. */
  readonly contentName?: string;
  /** The name of the button, if "Copy" is not clear enough. */
  readonly buttonLabel?: string;
}

/** A field with a link or another text, and a button that copies it. */
export function LinkField({
  address,
  label = "Link",
  note,
  isPrimary = true,
  contentName = "link",
  buttonLabel,
}: LinkFieldProps) {
  const field = useRef<HTMLInputElement>(null);
  const [feedback, setFeedback] = useState<"copied" | "selected">();
  const copy = async () => {
    try {
      await copyToClipboard(address);
      setFeedback("copied");
    } catch {
      field.current?.select();
      setFeedback("selected");
    }
  };
  const canSend = isPrimary && navigator.canShare?.({ url: address }) === true;
  return (
    <Field label={label}>
      {(control) => (
        <>
          <div className="flex items-end">
            <input
              {...control}
              ref={field}
              className="field-input grow min-w-0 mono"
              readOnly
              value={address}
              onFocus={({ target }) => target.select()}
            />
            <Button
              kind={isPrimary && !canSend ? "main" : undefined}
              aria-label={buttonLabel}
              onClick={() => void copy()}
            >
              {feedback === "copied" ? <Check size={16} aria-hidden="true" /> : <Copy size={16} aria-hidden="true" />}
              {feedback === "copied" ? "Copied" : "Copy"}
            </Button>
            {canSend ? <SendButton address={address} onRefused={() => void copy()} /> : null}
          </div>
          <p className="note" role="status">
            {feedback === "selected"
              ? `The browser blocked copying. The ${contentName} is selected, so you can copy it with the keyboard.`
              : (note ??
                `${address.length} characters. The run is stored after the “#”, which browsers do not send to a server.`)}
          </p>
        </>
      )}
    </Field>
  );
}
