import { Dialog } from "@base-ui/react/dialog";
import { Maximize, X } from "lucide-react";
import { useEffect, useMemo, useRef, useState } from "react";
import { enterFullscreen } from "../../shared/actions/fullscreen.ts";
import { getPageUrl, isReachableByOthers } from "../../shared/browser/pageUrl.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { encodeQrCode, MAX_QR_URL_LENGTH, type QrCodeShape } from "../../shared/controls/encodeQrCode.ts";
import { InputField } from "../../shared/controls/InputField.tsx";
import { LinkButton } from "../../shared/controls/LinkButton.tsx";
import { QrCode } from "../../shared/controls/QrCode.tsx";
import { leaveFullscreen, onFullscreenExit } from "../../teaching/presenter/presentationLifecycle.ts";
import { parsePublicUrl, type ShareTarget } from "./shareTarget.ts";

const MAX_DISPLAYED_URL_LENGTH = 100;

interface CodeProps {
  readonly code: QrCodeShape;
  readonly address: string;
}

/** The QR code on the whole screen, which also closes when the browser leaves its full-screen mode. */
function FullscreenCode({ code, address, onClose }: CodeProps & { readonly onClose: () => void }) {
  useEffect(() => {
    const wasFullscreen = document.fullscreenElement != null;
    if (!wasFullscreen) enterFullscreen();
    const stop = onFullscreenExit(onClose);
    return () => {
      stop();
      if (!wasFullscreen) void leaveFullscreen();
    };
  }, [onClose]);
  return (
    <Dialog.Popup className="share-screen place-centre stack gap-0" aria-label="The link as a QR code, full screen">
      <QrCode code={code} name="The link as a QR code" className="full-width full-height" />
      {address.length > MAX_DISPLAYED_URL_LENGTH ? null : (
        // The address is as large as possible on one line.
        <p className="mono" style={{ fontSize: `min(5dvh, ${150 / address.length}vw)` }}>
          {address}
        </p>
      )}
      <Dialog.Close className="button share-screen-close" data-kind="icon" aria-label="Close the QR code">
        <X size={20} aria-hidden="true" />
      </Dialog.Close>
    </Dialog.Popup>
  );
}

/** Shows the QR code with a button to enlarge it. `takesFocus` is true when it replaces the focused URL form. */
function Code({ code, address, takesFocus }: CodeProps & { readonly takesFocus: boolean }) {
  const [isOpen, setOpen] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (takesFocus) button.current?.focus();
  }, [takesFocus]);
  const [close] = useState(() => () => setOpen(false));
  return (
    <Dialog.Root open={isOpen} onOpenChange={setOpen}>
      <QrCode code={code} name="The link as a QR code" className="frame full-width" />
      <Dialog.Trigger className="button" ref={button}>
        <Maximize size={16} aria-hidden="true" />
        Show full screen
      </Dialog.Trigger>
      <Dialog.Portal>
        <FullscreenCode code={code} address={address} onClose={close} />
      </Dialog.Portal>
    </Dialog.Root>
  );
}

function PublicUrlForm({ page, onPage }: Pick<ShareQrCodeProps, "page" | "onPage">) {
  const [typedText, setTypedText] = useState("");
  const [problem, setProblem] = useState<string>();
  return (
    <form
      className="stack"
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        const parsedUrl = parsePublicUrl(typedText);
        if ("problem" in parsedUrl) setProblem(parsedUrl.problem);
        else onPage(parsedUrl.page);
      }}
    >
      <p>
        Phones cannot reach {new URL(page).host || "a file on this computer"}. For a QR code, enter this page’s address
        on your local network. The terminal commands below serve it there.
      </p>
      <InputField
        label="Network address of this page"
        problem={problem}
        inputMode="url"
        spellCheck={false}
        placeholder="http://192.168.1.20:4173/"
        value={typedText}
        onText={(text) => {
          setTypedText(text);
          setProblem(undefined);
        }}
      />
      <Button type="submit" className="self-start">
        Create QR code
      </Button>
    </form>
  );
}

interface ShareQrCodeProps {
  readonly page: string;
  readonly onPage: (page: string) => void;
  readonly target: ShareTarget;
}

/** Shows a QR code that opens `target` at the URL `page`, or advice if that URL is unreachable or too long. */
export function ShareQrCode({ page, onPage, target }: ShareQrCodeProps) {
  const address = `${page}${target.urlSuffix}`;
  const code = useMemo(() => encodeQrCode(address), [address]);
  const isTyped = page !== getPageUrl();
  if (!isReachableByOthers(page)) {
    return (
      <div className="stack">
        <PublicUrlForm page={page} onPage={onPage} />
      </div>
    );
  }
  if (code === undefined) {
    return (
      <div className="stack">
        <p>
          This link is too long for a QR code. It has {address.length} characters, and a phone can only scan{" "}
          {MAX_QR_URL_LENGTH} from the back of a room.
        </p>
        <ul className="bullet-list stack gap-1">
          <li>Send the file instead. Students open it with Menu › Run › Save or open.</li>
          <li>Shorten the run by using fewer actions or branches.</li>
          <li>
            Share a built-in lesson, which has a short link such as{" "}
            <span className="wrap-anywhere mono">?lesson=who-leads</span>.
          </li>
        </ul>
      </div>
    );
  }
  return (
    <div className="stack">
      <Code code={code} address={address} takesFocus={isTyped} />
      <p className="note">The code opens {target.description}.</p>
      {isTyped ? <LinkButton onPress={() => onPage(getPageUrl())}>Use another address</LinkButton> : null}
    </div>
  );
}
