/** The phones as customers on the projector: how many see an old price, and the phones at each shop. */
import { changeRoom } from "../../store/changeRoom.ts";
import { plural } from "../../store/format.ts";
import type { ClassCustomers, ShopCrowd } from "../../store/presenting.ts";
import { useServices, useView } from "../appContext.ts";
import { Button } from "../controls/Button.tsx";
import { LinkButton } from "../controls/LinkButton.tsx";
import { crowdSentences } from "./crowdWords.ts";
import type { LectureRoom } from "./messages.ts";
import { SENT_SHOP, shopOnPhones } from "./phoneShop.ts";
import { carryOutPress } from "./presses.ts";
import "./room.css";

/** Most shops that have a picture of their phones. */
const MOST_SHOPS = 5;

/** Height of the place of one phone, in its widths. */
const TALL = 1.3;

interface PhonesProps {
  /** The state of each phone, which its colour shows. */
  readonly states: readonly string[];
  /** Number of phones in the fullest field, so that all phones have one size. */
  readonly most: number;
  /** The field holds this many times as many phones in a row as it has rows. */
  readonly shape: number;
}

function Phones({ states, most, shape }: PhonesProps) {
  const rows = Math.ceil(Math.sqrt(most / shape));
  const row = Math.ceil(most / rows);
  const places = states.map((state, at) => ({ state, x: at % row, y: TALL * Math.floor(at / row) }));
  return (
    <svg viewBox={`-0.05 -0.05 ${row} ${TALL * rows}`} preserveAspectRatio="xMinYMid" aria-hidden="true">
      {places.map(({ state, x, y }) => (
        <rect key={`${x} ${y}`} x={x} y={y} width={0.66} height={1.04} rx={0.14} data-state={state} />
      ))}
    </svg>
  );
}

function Shops({ shops }: { readonly shops: readonly ShopCrowd[] }) {
  if (shops.length === 0 || shops.length > MOST_SHOPS) return null;
  const most = Math.max(...shops.map(({ phones }) => phones));
  return (
    <ul className="room-crowd-picture">
      {shops.map(({ name, phones, sees, price }) => (
        <li key={name}>
          <p className="small unbroken digits">
            {name}{" "}
            <strong className={sees === "old" ? "flagged" : undefined}>
              {sees === "nothing" ? "no answer" : price}
            </strong>
            <span className="only-read">{`, ${plural(phones, "phone")}${sees === "old" ? " with an old price" : ""}`}</span>
          </p>
          <Phones states={Array.from({ length: phones }, () => sees)} most={most} shape={4} />
        </li>
      ))}
    </ul>
  );
}

/** A phone for each order. They fill in order, so that none belongs to a person. */
function Orders({ given, saved, lost }: NonNullable<ClassCustomers["orders"]>) {
  const states = Array.from({ length: given }, (_, at) => (at < lost ? "lost" : at < lost + saved ? "saved" : "open"));
  return (
    <div className="room-crowd-picture" data-orders="">
      <Phones states={states} most={given} shape={10} />
    </div>
  );
}

export function Crowd({ room }: { readonly room: LectureRoom }) {
  const services = useServices();
  const customers = useView(({ presenting }) => presenting?.room?.customers);
  const isSent = useView((state) => shopOnPhones(state)?.key === SENT_SHOP);
  // A lesson without phones looks as it always does.
  if (customers === undefined || room.customers === "" || (room.here === 0 && !isSent)) return null;
  const { shops, orders } = customers;
  const { sentence, below, picture } = crowdSentences(customers);
  const close = () => changeRoom(services.store, () => ({ sentSearch: undefined }));
  return (
    <section className="room-crowd fixed" aria-label="Customers">
      <div className="room-crowd-words">
        <p className="bold digits">{sentence}</p>
        <p className="small quiet">{below}</p>
      </div>
      {picture === "orders" && orders !== undefined ? <Orders {...orders} /> : <Shops shops={shops} />}
      <div className="room-crowd-steps">
        <Button className="unbroken" title={`${room.tell} (O)`} onClick={() => carryOutPress(services, "tell")}>
          {room.tell}
        </Button>
        {isSent ? <LinkButton onPress={close}>Close the shop</LinkButton> : null}
      </div>
    </section>
  );
}
