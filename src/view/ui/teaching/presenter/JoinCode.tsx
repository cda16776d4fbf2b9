/** Shows the QR code for joining a class session, and how many phones have responded. */
import { X } from "lucide-react";
import { type ReactNode, useMemo } from "react";
import { savePreferredAddress } from "../../../storage/classSession.ts";
import { encodeQrCode } from "../../shared/controls/encodeQrCode.ts";
import { IconButton } from "../../shared/controls/IconButton.tsx";
import { LinkButton } from "../../shared/controls/LinkButton.tsx";
import { QrCode } from "../../shared/controls/QrCode.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { handlePresenterInput } from "./presenterActions.ts";
import { describeAttendance } from "./voteSummary.ts";
import type { ClassSessionView } from "./windowChannel.ts";
import "./classSession.css";

const GRID_ASPECT_RATIO = 3.4;

/** Keeps the squares from becoming huge in a small class. */
const MIN_SQUARES_PER_ROW = 10;

function JoinQrCode({ address, className }: { readonly address: string; readonly className: string }): ReactNode {
  const code = useMemo(() => (address === "" ? undefined : encodeQrCode(address)), [address]);
  return code && <QrCode code={code} name="QR code for joining the class session" className={className} />;
}

/** The address as users type it. Browsers add "http://" by themselves. */
function shortenUrl(address: string): string {
  return address.replace(/^http:\/\//, "");
}

/** Draws one square per phone. They fill in sequence, so that no student can be identified. */
function Squares({ here, answered }: ClassSessionView) {
  const row = Math.max(MIN_SQUARES_PER_ROW, Math.ceil(Math.sqrt(here * GRID_ASPECT_RATIO)));
  const path = (from: number, to: number) =>
    Array.from(
      { length: to - from },
      (_, index) => `M${(from + index) % row} ${Math.floor((from + index) / row)}h.66v.66h-.66z`,
    );
  return (
    <svg
      className="class-session-squares"
      viewBox={`-0.05 -0.05 ${row} ${Math.max(1, Math.ceil(here / row))}`}
      preserveAspectRatio="xMinYMid"
      aria-hidden="true"
    >
      <path d={path(answered, here).join("")} />
      <path d={path(0, answered).join("")} data-answered="" />
    </svg>
  );
}

/**
 * Shows the QR code and response count during a vote. It hides the distribution, or students would follow the majority.
 */
export function ResponseCount({ classSession }: { readonly classSession: ClassSessionView }) {
  const { address, here, answered, isDoorOpen, trouble, isPlaying } = classSession;
  if (trouble !== "" && here === 0) return <p className="class-session-answering small warning flex-none">{trouble}</p>;
  return (
    <section className="class-session-answering row gap-3 flex-none" aria-label="Phones">
      {isDoorOpen && trouble === "" ? <JoinQrCode address={address} className="class-session-code flex-none" /> : null}
      <div className="stack gap-1 grow">
        {here === 0 ? (
          <p className="medium bold">{isPlaying ? "Play" : "Answer"} by phone</p>
        ) : (
          <p className="small tabular-nums nowrap">
            <strong className="class-session-count">{answered}</strong> of {here} {isPlaying ? "submitted" : "answered"}
          </p>
        )}
        {trouble === "" && here > 0 ? <Squares {...classSession} /> : null}
        <p className={trouble === "" ? "small wrap-anywhere" : "small warning"}>
          {trouble || (isDoorOpen ? shortenUrl(address) : "The session is locked.")}
        </p>
      </div>
    </section>
  );
}

/** Shows the QR code full screen. */
export function JoinScreen({ classSession }: { readonly classSession: ClassSessionView }) {
  const services = useServices();
  const networks = useViewState(({ lecture }) => lecture?.classSession?.addresses.length ?? 0);
  const nextNetwork = (): void => {
    services.store.getState().showNextNetwork();
    const [address] = services.store.getState().lecture?.classSession?.addresses ?? [];
    if (address !== undefined) savePreferredAddress(address);
  };
  return (
    <section className="class-session-screen" aria-label="Join code">
      <JoinQrCode address={classSession.address} className="class-session-screen-code" />
      <div className="stack gap-4 justify-start">
        <h1 className="class-session-screen-title bold">Join the class</h1>
        <p className="class-session-screen-address bold wrap-anywhere">{shortenUrl(classSession.address)}</p>
        <p className="large muted">Scan the code or type the address. Your answers are anonymous.</p>
        <p className="large bold" role="status">
          {classSession.trouble || describeAttendance(classSession)}
        </p>
        <div className="buttons gap-4 small">
          <LinkButton onPress={() => handlePresenterInput(services, "door")}>
            {classSession.isDoorOpen ? "Lock the session" : "Unlock the session"}
          </LinkButton>
          {networks > 1 ? <LinkButton onPress={nextNetwork}>Use another network</LinkButton> : null}
        </div>
      </div>
      <span className="class-session-screen-close">
        <IconButton
          name="Hide the join code"
          title="Hide the join code (S)"
          Icon={X}
          onClick={() => handlePresenterInput(services, "code")}
        />
      </span>
    </section>
  );
}
