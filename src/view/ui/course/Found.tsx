/** The products that a client found with its search, and the mistakes among them. */
import { useEffect, useState } from "react";
import { useShallow } from "zustand/react/shallow";
import { homeOf, nameOf, type ReplicaId } from "../../../base/ids.ts";
import { kindOfCluster } from "../../../model/protocol/config.ts";
import type { SearchComparison } from "../../../model/protocol/searchComparison.ts";
import { answerOf, type CoursePlay, isOnMap, playOf } from "../../store/course.ts";
import { customerAnswer } from "../../store/customerAnswer.ts";
import { configForNewRun } from "../../store/roster.ts";
import { answerOfServer } from "../../store/shopSight.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { noteOf, valueShown } from "../../words/customerNotes.ts";
import { useServices, useView } from "../appContext.ts";
import { type ShownSearch, searchIn, UNCHANGED_NOTE, useReveal } from "./reveal.ts";

/** A search that the replica beside the shop answered. */
interface Asked extends ShownSearch {
  readonly server: ReplicaId;
}

/** The search that the question is about. Undefined where the read policy may send it to another replica. */
function askedIn(state: ViewState, play: CoursePlay): Asked | undefined {
  const cluster = configForNewRun(state)?.cluster;
  if (cluster === undefined || (kindOfCluster(cluster) === "led" && cluster.readPolicy !== "any")) return undefined;
  const found = searchIn(state, play);
  return found && { ...found, server: homeOf(found.shop, cluster.replicaCount) };
}

/** A product that the search found, or one that it missed. */
interface Row {
  readonly name: string;
  readonly isShown: boolean;
  readonly price: string;
  /** Description of the mistake; empty when the product is right. */
  readonly wrong: string;
}

/** The products in the answer of `server` and those that it misses, with the notes that the window of a shop has. */
function foundRows(comparison: SearchComparison, state: ViewState, server: ReplicaId): readonly Row[] {
  const { config } = state;
  const answer = config && answerOfServer(comparison, { ...state, config }, server);
  return (answer === undefined ? [] : customerAnswer(comparison, answer).products).map((product) => {
    const { item, isShown, mark } = product;
    const { words = "", value = "" } = (mark && noteOf(product)) ?? {};
    const price = isShown ? valueShown(item.payload) : "";
    return { name: item.payload.name, isShown, price, wrong: `${words} ${value}`.trim() };
  });
}

/** Limits of products in the table. It has more than the fewest only for mistakes, so that the guess stays in sight. */
const FEWEST = 2;
const MOST = 4;
/** Number of characters up to which a note keeps to one line. */
const LONGEST_UNBROKEN = 20;

/** The products that a search found, unless the map or the window of the shop shows them. */
export function Found() {
  const isMap = useView(isOnMap);
  if (useReveal() || isMap) return null;
  return (
    <>
      <Missed />
      <FoundTable />
    </>
  );
}

/** The product that a shop saved and has not found, unless the table has a row for it. */
function Missed() {
  const sought = useView(
    useShallow((state) => {
      const play = playOf(state);
      if (play?.step !== "answered" || answerOf(play)?.value !== 0) return undefined;
      const own = searchIn(state, play)?.sought;
      return own?.note === UNCHANGED_NOTE && askedIn(state, play) !== undefined ? undefined : own;
    }),
  );
  if (sought === undefined) return null;
  return (
    <p className="medium bold">
      <del>{sought.payload.name}</del> {sought.note}
    </p>
  );
}

/** The table of products. It is empty unless the question was about a search that the replica beside the shop answered. */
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
      (comparison) =>
        setFound({ place, server, text: question.text, rows: foundRows(comparison, store.getState(), server) }),
      () => setFound(undefined),
    );
  }, [session, store, place]);
  if (found === undefined || found.place !== place) return null;
  const shown = found.rows
    .toSorted((one, other) => Number(one.wrong === "") - Number(other.wrong === ""))
    .filter(({ wrong }, at) => at < (wrong === "" ? FEWEST : MOST));
  const more = found.rows.length - shown.length;
  return (
    <table className="course-found medium facts wide">
      <caption className="quiet">
        Beside {nameOf(found.server)}: {found.text === "" ? "the answer" : `“${found.text}”`}
      </caption>
      <tbody>
        {shown.map(({ name, isShown, price, wrong }) => (
          <tr key={`${name} ${wrong}`} className={wrong === "" ? undefined : "bold"}>
            <th scope="row" className={wrong === "" ? "one-line wide plain" : "one-line wide"}>
              {isShown ? name : <del>{name}</del>}
            </th>
            <td className="unbroken">{price}</td>
            <td className={wrong.length > LONGEST_UNBROKEN ? undefined : "unbroken"}>{wrong}</td>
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
