import { Dialog } from "@base-ui/react/dialog";
import { Maximize, X } from "lucide-react";
import { useEffect, useMemo, useRef, useState } from "react";
import { Button } from "../controls/Button.tsx";
import { InputField } from "../controls/InputField.tsx";
import { LinkButton } from "../controls/LinkButton.tsx";
import { type LinkCode, linkCode, MOST_LETTERS } from "../controls/linkCode.ts";
import { QrCode } from "../controls/QrCode.tsx";
import { isReachable, pageHere } from "../ownAddress.ts";
import { fillScreen, leaveScreen, listenToScreen } from "../present/start.ts";
import { pageAt, type Target } from "./place.ts";

const MOST_TYPED = 100;

interface CodeProps {
  readonly code: LinkCode;
  readonly address: string;
}

/** The QR code on the whole screen, which also closes when the browser leaves its full-screen mode. */
function CodeScreen({ code, address, onClose }: CodeProps & { readonly onClose: () => void }) {
  useEffect(() => {
    const hadScreen = document.fullscreenElement != null;
    if (!hadScreen) fillScreen();
    const stop = listenToScreen(onClose);
    return () => {
      stop();
      if (!hadScreen) void leaveScreen();
    };
  }, [onClose]);
  return (
    <Dialog.Popup className="share-screen centre rows gap-0" aria-label="The link as a QR code, on the whole screen">
      <QrCode code={code} name="The link as a QR code" className="wide tall" />
      {address.length > MOST_TYPED ? null : (
        // The address is as large as possible on one line.
        <p className="mono" style={{ fontSize: `min(5dvh, ${150 / address.length}vw)` }}>
          {address}
        </p>
      )}
      <Dialog.Close className="button share-screen-close" data-kind="icon" aria-label="Close the code">
        <X size={20} aria-hidden="true" />
      </Dialog.Close>
    </Dialog.Popup>
  );
}

/** The QR code with a button that enlarges it. `takesFocus` is true after the form with the focus disappeared. */
function Code({ code, address, takesFocus }: CodeProps & { readonly takesFocus: boolean }) {
  const [isOpen, setOpen] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (takesFocus) button.current?.focus();
  }, [takesFocus]);
  const [close] = useState(() => () => setOpen(false));
  return (
    <Dialog.Root open={isOpen} onOpenChange={setOpen}>
      <QrCode code={code} name="The link as a QR code" className="frame wide" />
      <Dialog.Trigger className="button" ref={button}>
        <Maximize size={16} aria-hidden="true" />
        Fill the screen
      </Dialog.Trigger>
      <Dialog.Portal>
        <CodeScreen code={code} address={address} onClose={close} />
      </Dialog.Portal>
    </Dialog.Root>
  );
}

function PlaceForm({ page, onPage }: Pick<PhoneCodeProps, "page" | "onPage">) {
  const [typed, setTyped] = useState("");
  const [problem, setProblem] = useState<string>();
  return (
    <form
      className="rows"
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        const found = pageAt(typed);
        if ("problem" in found) setProblem(found.problem);
        else onPage(found.page);
      }}
    >
      <p>
        Phones cannot reach {new URL(page).host || "a file on this computer"}: it is this computer’s address for itself.
        Serve it on the local network, as <code className="unbroken mono">npx --no -- replicascope --share</code> or{" "}
        <code className="unbroken mono">npm start -- --host</code> does, and type the address for others that is printed
        there.
      </p>
      <InputField
        label="Address of this page for phones"
        problem={problem}
        inputMode="url"
        spellCheck={false}
        placeholder="http://192.168.1.20:4173/"
        value={typed}
        onText={(text) => {
          setTyped(text);
          setProblem(undefined);
        }}
      />
      <Button type="submit" className="at-start">
        Make the code
      </Button>
    </form>
  );
}

interface PhoneCodeProps {
  readonly page: string;
  readonly onPage: (page: string) => void;
  readonly target: Target;
}

/** The QR code that opens `target` on the page with the address `page`, or advice when there cannot be one. */
export function PhoneCode({ page, onPage, target }: PhoneCodeProps) {
  const address = `${page}${target.rest}`;
  const code = useMemo(() => linkCode(address), [address]);
  const isTyped = page !== pageHere();
  if (!isReachable(page)) {
    return (
      <div className="rows">
        <PlaceForm page={page} onPage={onPage} />
      </div>
    );
  }
  if (code === undefined) {
    return (
      <div className="rows">
        <p>
          For phones this link is too long: it has {address.length} letters, and a camera reads a code of {MOST_LETTERS}{" "}
          from the back of a room.
        </p>
        <ul className="points rows gap-1">
          <li>Send the file to the class: each phone opens it under Menu, Runs.</li>
          <li>Make the run shorter: fewer actions, fewer branches.</li>
          <li>
            Open a lesson by its name, under Lessons: its address is short, as in{" "}
            <span className="breaks mono">?lesson=who-leads</span>.
          </li>
        </ul>
      </div>
    );
  }
  return (
    <div className="rows">
      <Code code={code} address={address} takesFocus={isTyped} />
      <p className="note">The code opens {target.opens}.</p>
      {isTyped ? <LinkButton onPress={() => onPage(pageHere())}>Type another address</LinkButton> : null}
    </div>
  );
}
