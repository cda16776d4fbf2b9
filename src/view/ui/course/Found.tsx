/** The products that a client found with its search, and the mistakes among them. */
import { useEffect, useState } from "react";
import { useShallow } from "zustand/react/shallow";
import { homeOf, nameOf, type ReplicaId } from "../../../base/ids.ts";
import { policyInForce } from "../../../model/protocol/inForce.ts";
import type { JudgedNeighbour, SearchComparison } from "../../../model/protocol/searchComparison.ts";
import { answerOf, type CoursePlay, isOnMap, playOf } from "../../store/course.ts";
import { price } from "../../store/format.ts";
import { configForNewRun } from "../../store/roster.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { useServices, useView } from "../appContext.ts";
import { type ShownSearch, searchIn, useReveal } from "./reveal.ts";

/** A search that a single replica answered. */
interface Asked extends ShownSearch {
  readonly server: ReplicaId;
}

/** The search that the question is about. Undefined when the leader or several replicas answered it. */
function askedIn(state: ViewState, play: CoursePlay): Asked | undefined {
  const config = configForNewRun(state);
  if (config === undefined || policyInForce(config.cluster) !== "any") return undefined;
  const found = searchIn(state, play);
  return found && { ...found, server: homeOf(found.shop, config.cluster.replicaCount) };
}

/** A product that the search found, or one that it missed. */
interface Row {
  readonly name: string;
  readonly price: string;
  /** Description of the mistake; empty when the product is right. */
  readonly wrong: string;
}

/** The products that the replica `server` found, followed by those that it missed. */
function foundRows({ truth, answers, standing }: SearchComparison, server: ReplicaId): readonly Row[] {
  const found = answers.find(({ replicaId }) => replicaId === server)?.neighbours ?? [];
  const known = new Map(truth.map((neighbour) => [neighbour.id, neighbour]));
  const priceOf = ({ item: { payload } }: JudgedNeighbour) =>
    "priceCents" in payload && payload.priceCents > 0 ? price(payload.priceCents) : "";
  const rowOf = (neighbour: JudgedNeighbour, wrong: string): Row => ({
    name: neighbour.item.payload.name,
    price: priceOf(neighbour),
    wrong,
  });
  const rows = found.map((neighbour) => {
    const now = known.get(neighbour.id);
    const isGone = standing.some(({ id, deleted }) => id === neighbour.id && deleted);
    const isOld = now !== undefined && priceOf(now) !== priceOf(neighbour);
    return rowOf(neighbour, isGone ? "no longer sold" : isOld ? `costs ${priceOf(now)} now` : "");
  });
  const missing = truth.filter(({ id }) => !found.some((neighbour) => neighbour.id === id));
  return [...rows, ...missing.map((neighbour) => rowOf(neighbour, "not found"))];
}

/** Limit of products in the table. Products with mistakes come first. */
const MOST = 4;

/** The products that a search found, unless the map or the window of the shop shows them. */
export function Found() {
  const isMap = useView(isOnMap);
  if (useReveal() || isMap) return null;
  return (
    <>
      <FoundTable />
      <Missed />
    </>
  );
}

/** The product that a shop saved and has not found, where several replicas answered and there is no table. */
function Missed() {
  const sought = useView(
    useShallow((state) => {
      const play = playOf(state);
      const isMissed = play?.step === "answered" && answerOf(play)?.value === 0 && askedIn(state, play) === undefined;
      return isMissed ? searchIn(state, play)?.sought : undefined;
    }),
  );
  if (sought === undefined) return null;
  return (
    <p className="medium bold">
      <del>{sought.payload.name}</del> {sought.note}
    </p>
  );
}

/** The table of products. It is empty unless the question was about a search that a single replica answered. */
function FoundTable() {
  const { session, store } = useServices();
  const place = useView((state) => {
    const play = playOf(state);
    return play === undefined || askedIn(state, play) === undefined ? undefined : `${state.runId} ${play.at}`;
  });
  const [found, setFound] = useState<{
    readonly place: string;
    readonly server: ReplicaId;
    readonly text: string;
    readonly rows: readonly Row[];
  }>();
  useEffect(() => {
    const play = playOf(store.getState());
    const asked = play && askedIn(store.getState(), play);
    if (place === undefined || asked === undefined) return;
    const { server, question, k } = asked;
    if (question.vector === undefined) return;
    // If the search fails, the table is left out, because the text of the answer is sufficient.
    session.ask("search", question.vector, k).then(
      (comparison) => setFound({ place, server, text: question.text, rows: foundRows(comparison, server) }),
      () => setFound(undefined),
    );
  }, [session, store, place]);
  if (found === undefined || found.place !== place) return null;
  const shown = found.rows
    .toSorted((one, other) => Number(one.wrong === "") - Number(other.wrong === ""))
    .slice(0, MOST);
  const more = found.rows.length - shown.length;
  return (
    <table className="course-found medium facts wide">
      <caption className="quiet">
        Beside {nameOf(found.server)}: {found.text === "" ? "the answer" : `“${found.text}”`}
      </caption>
      <tbody className="unbroken">
        {shown.map(({ name, price: cost, wrong }) => (
          <tr key={`${name} ${wrong}`} className={wrong === "" ? undefined : "bold"}>
            <th scope="row" className={wrong === "" ? "one-line wide plain" : "one-line wide"}>
              {name}
            </th>
            <td>{cost}</td>
            <td>{wrong}</td>
          </tr>
        ))}
        {more === 0 ? null : (
          <tr>
            <td colSpan={3}>and {more} more</td>
          </tr>
        )}
      </tbody>
    </table>
  );
}
