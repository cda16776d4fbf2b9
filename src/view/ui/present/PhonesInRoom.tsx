/** The room of the class on the projector: its code, and the number of phones that have answered. */
import { X } from "lucide-react";
import { type ReactNode, useMemo } from "react";
import { changeRoom } from "../../store/changeRoom.ts";
import { useServices, useView } from "../appContext.ts";
import { IconButton } from "../controls/IconButton.tsx";
import { LinkButton } from "../controls/LinkButton.tsx";
import { linkCode } from "../controls/linkCode.ts";
import { QrCode } from "../controls/QrCode.tsx";
import type { LectureRoom } from "./messages.ts";
import { carryOutPress } from "./presses.ts";
import { hereWords } from "./tally.ts";
import "./room.css";

/** The field of squares is this many times as wide as it is high. */
const FIELD_SHAPE = 3.4;

/** Fewest squares in a row, so that those of a small class are not huge. */
const SHORTEST_ROW = 10;

function RoomCode({ address, className }: { readonly address: string; readonly className: string }): ReactNode {
  const code = useMemo(() => (address === "" ? undefined : linkCode(address)), [address]);
  return code && <QrCode code={code} name="The address of the room as a QR code" className={className} />;
}

/** The address as people type it. Browsers add "http://" by themselves. */
function typedAddress(address: string): string {
  return address.replace(/^http:\/\//, "");
}

/** A square for each phone. They fill in order, so that no square belongs to a person. */
function Squares({ here, answered }: LectureRoom) {
  const row = Math.max(SHORTEST_ROW, Math.ceil(Math.sqrt(here * FIELD_SHAPE)));
  const path = (from: number, to: number) =>
    Array.from(
      { length: to - from },
      (_, at) => `M${(from + at) % row} ${Math.floor((from + at) / row)}h.66v.66h-.66z`,
    );
  return (
    <svg
      className="room-squares"
      viewBox={`-0.05 -0.05 ${row} ${Math.max(1, Math.ceil(here / row))}`}
      preserveAspectRatio="xMinYMid"
      aria-hidden="true"
    >
      <path d={path(answered, here).join("")} />
      <path d={path(0, answered).join("")} data-answered="" />
    </svg>
  );
}

/** The code and the count of answers, while a question is open. A class that sees bars follows them, so there are none. */
export function AnswerCount({ room }: { readonly room: LectureRoom }) {
  const { address, here, answered, isDoorOpen, trouble, isPlaying } = room;
  if (trouble !== "" && here === 0) return <p className="room-answering small late fixed">{trouble}</p>;
  return (
    <section className="room-answering row gap-3 fixed" aria-label="Phones">
      {isDoorOpen && trouble === "" ? <RoomCode address={address} className="room-code fixed" /> : null}
      <div className="rows gap-1 grow">
        {here === 0 ? (
          <p className="medium bold">{isPlaying ? "Play" : "Answer"} by phone</p>
        ) : (
          <p className="small digits unbroken">
            <strong className="room-count">{answered}</strong> of {here} {isPlaying ? "played" : "answered"}
          </p>
        )}
        {trouble === "" && here > 0 ? <Squares {...room} /> : null}
        <p className={trouble === "" ? "small breaks" : "small late"}>
          {trouble || (isDoorOpen ? typedAddress(address) : "The door is closed.")}
        </p>
      </div>
    </section>
  );
}

/** The code of the room on the whole screen. */
export function RoomScreen({ room }: { readonly room: LectureRoom }) {
  const services = useServices();
  const networks = useView(({ presenting }) => presenting?.room?.addresses.length ?? 0);
  const nextNetwork = () =>
    changeRoom(services.store, ({ addresses }) => ({ addresses: [...addresses.slice(1), ...addresses.slice(0, 1)] }));
  return (
    <section className="room-screen" aria-label="The code of the room">
      <RoomCode address={room.address} className="room-screen-code" />
      <div className="rows gap-4 starts">
        <h1 className="room-screen-title bold">Take part</h1>
        <p className="room-screen-address bold breaks">{typedAddress(room.address)}</p>
        <p className="large quiet">Scan the code, or type the address. Nobody asks for your name.</p>
        <p className="large bold" role="status">
          {room.trouble || hereWords(room)}
        </p>
        <div className="buttons gap-4 small">
          <LinkButton onPress={() => carryOutPress(services, "door")}>
            {room.isDoorOpen ? "Close the door" : "Open the door"}
          </LinkButton>
          {networks > 1 ? <LinkButton onPress={nextNetwork}>The address in another network</LinkButton> : null}
        </div>
      </div>
      <span className="room-screen-close">
        <IconButton
          name="Hide the code"
          title="Hide the code (S)"
          Icon={X}
          onClick={() => carryOutPress(services, "code")}
        />
      </span>
    </section>
  );
}
