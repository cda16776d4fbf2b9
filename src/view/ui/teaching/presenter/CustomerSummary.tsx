/** Shows on the projector what the students' phones see: how many have a stale price, and which client each uses. */

import { plural } from "../../../../base/formatText.ts";
import type { ClassCustomers, ClientAudience } from "../../../store/lessons/lectureState.ts";
import { showsSlides } from "../../../store/lessons/lessonText.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { LinkButton } from "../../shared/controls/LinkButton.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { summarizeCustomers } from "./customerText.ts";
import { getPhoneShop, MANUAL_SHOP_KEY } from "./phoneShop.ts";
import { handlePresenterInput } from "./presenterActions.ts";
import type { ClassSessionView } from "./windowChannel.ts";
import "./classSession.css";

/** With more clients, the phones are not drawn. */
const MAX_CLIENTS_SHOWN = 5;

/** The height of a phone's grid cell divided by its width. */
const PHONE_CELL_ASPECT = 1.3;

interface PhonesProps {
  /** The state of each phone, which its colour shows. */
  readonly states: readonly string[];
  /** The size of the largest group, so that phones are drawn at the same scale in every group. */
  readonly maxPhones: number;
  /** The ratio of columns to rows. */
  readonly aspectRatio: number;
}

function Phones({ states, maxPhones, aspectRatio }: PhonesProps) {
  const rows = Math.ceil(Math.sqrt(maxPhones / aspectRatio));
  const row = Math.ceil(maxPhones / rows);
  const cells = states.map((state, index) => ({
    state,
    x: index % row,
    y: PHONE_CELL_ASPECT * Math.floor(index / row),
  }));
  return (
    <svg viewBox={`-0.05 -0.05 ${row} ${PHONE_CELL_ASPECT * rows}`} preserveAspectRatio="xMinYMid" aria-hidden="true">
      {cells.map(({ state, x, y }) => (
        <rect key={`${x} ${y}`} x={x} y={y} width={0.66} height={1.04} rx={0.14} data-state={state} />
      ))}
    </svg>
  );
}

function PhonesByClient({ shops }: { readonly shops: readonly ClientAudience[] }) {
  if (shops.length === 0 || shops.length > MAX_CLIENTS_SHOWN) return null;
  const maxPhones = Math.max(...shops.map(({ phoneCount }) => phoneCount));
  return (
    <ul className="class-session-crowd-picture">
      {shops.map(({ name, phoneCount, sees, price }) => (
        <li key={name}>
          <p className="small nowrap tabular-nums">
            {name}{" "}
            <strong className={sees === "old" ? "stale-value" : undefined}>
              {sees === "nothing" ? "no response" : price}
            </strong>
            <span className="sr-only">{`, ${plural(phoneCount, "phone")}${sees === "old" ? " with a stale price" : ""}`}</span>
          </p>
          <Phones states={Array.from({ length: phoneCount }, () => sees)} maxPhones={maxPhones} aspectRatio={4} />
        </li>
      ))}
    </ul>
  );
}

/** Draws one phone per order, sorted by outcome so that no student can be identified. */
function Orders({ given, saved, lost, atRisk = 0 }: NonNullable<ClassCustomers["orders"]>) {
  const states = Array.from({ length: given }, (_, index) =>
    index < lost ? "lost" : index < lost + atRisk ? "atRisk" : index < lost + atRisk + saved ? "saved" : "open",
  );
  return (
    <div className="class-session-crowd-picture" data-orders="">
      <Phones states={states} maxPhones={given} aspectRatio={10} />
    </div>
  );
}

function concealPrice(client: ClientAudience): ClientAudience {
  return { ...client, price: "", sees: client.sees === "old" ? "fresh" : client.sees };
}

export function CustomerSummary({ classSession }: { readonly classSession: ClassSessionView }) {
  const services = useServices();
  const customers = useViewState(({ lecture }) => lecture?.classSession?.customers);
  const isSent = useViewState((state) => getPhoneShop(state)?.key === MANUAL_SHOP_KEY);
  const isMarked = useViewState((state) => getPhoneShop(state)?.key === state.lecture?.classSession?.markedShopId);
  const hasKeys = useViewState(showsSlides);
  // Render nothing in a lesson if no phones are connected.
  if (customers === undefined || classSession.customers === "" || (classSession.here === 0 && !isSent)) return null;
  const { orders } = customers;
  const hasStale = customers.shops.some(({ sees }) => sees === "old");
  const shops = hasStale && !isMarked ? customers.shops.map(concealPrice) : customers.shops;
  const { sentence, detail, picture } = summarizeCustomers(customers, isMarked);
  const close = () => services.store.getState().withdrawSearchFromPhones();
  return (
    <section className="class-session-crowd flex-none" aria-label="Customers">
      <div className="class-session-crowd-words">
        <p className="bold tabular-nums">{sentence}</p>
        <p className="small muted">{detail}</p>
      </div>
      {picture === "orders" && orders !== undefined ? <Orders {...orders} /> : <PhonesByClient shops={shops} />}
      <div className="class-session-crowd-steps">
        {hasStale || isMarked || isSent ? (
          <Button
            className="nowrap"
            title={hasKeys ? `${classSession.tell} (O)` : undefined}
            onClick={() => handlePresenterInput(services, "tell")}
          >
            {classSession.tell}
          </Button>
        ) : null}
        {isSent ? <LinkButton onPress={close}>Close the shop</LinkButton> : null}
      </div>
    </section>
  );
}
