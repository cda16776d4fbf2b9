/** Counters on the stage for saved and lost writes. Wrong and empty answers are counted once there are some. */
import { Check, X } from "lucide-react";
import { useLayoutEffect, useRef } from "react";
import { useShallow } from "zustand/react/shallow";
import { nameOf } from "../../../base/ids.ts";
import { count, list } from "../../store/format.ts";
import { lossCounts } from "../../store/losses.ts";
import { showsShards } from "../../store/shownShard.ts";
import { barFiguresOf } from "../../store/signs.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { useView } from "../appContext.ts";
import { Tip } from "../controls/Tip.tsx";
import { watchRow } from "../controls/useCrowding.ts";

interface Counter {
  readonly name: string;
  /** A few words below the name that explain it. */
  readonly note: string;
  /** One sentence that says what is counted. */
  readonly meaning: string;
  /** The present count; undefined while the counter is hidden. */
  readonly value: (state: ViewState) => number | undefined;
}

const COUNTERS: readonly Counter[] = [
  {
    name: "outdated",
    note: "answers from old data",
    meaning: "Answers that lacked something saved: a product was missing, old, or deleted before.",
    value: (state) =>
      barFiguresOf(state).outdated && state.store === undefined ? (state.customers?.stale ?? 0) : undefined,
  },
  {
    name: "empty",
    note: "searches found nothing",
    meaning: "Searches that found nothing, or got no answer in time.",
    value: (state) =>
      barFiguresOf(state).empty && state.store === undefined ? (state.counters?.searchesEmpty ?? 0) : undefined,
  },
  {
    name: "saved",
    note: "product changes",
    meaning: "A shop saved, changed or deleted a product, and was told so.",
    value: ({ counters }) => counters?.writesAcknowledged ?? 0,
  },
];

/** The counter of lost writes. Pressing it opens the list of all promises. */
function Lost() {
  const { total: lost, doomed } = useView(useShallow(lossCounts));
  // For a whole store of shards, it is not known which copies have the lost writes.
  const holders = useView((state) =>
    showsShards(state)
      ? "some copies"
      : list(state.replicas.flatMap(({ replicaId, doomedCount }) => (doomedCount > 0 ? [nameOf(replicaId)] : []))),
  );
  const openDialog = useView((state) => state.openDialog);
  const isWhole = lost === 0;
  // All these writes are still on some replica, but not on the leader: they may get lost.
  const isOpen = !isWhole && lost === doomed && holders !== "";
  const [name, note] = isWhole
    ? ["nothing lost"]
    : isOpen
      ? ["may get lost", `only on ${holders}`]
      : ["lost", "of those saved"];
  const label = isWhole ? "Nothing lost" : `${count(lost)} ${name} ${note}`;
  return (
    <button
      type="button"
      className={`counters-lost to-right round ${isWhole ? "" : isOpen ? "late" : "lost"}`}
      aria-label={`${label}. Show every promise`}
      onClick={() => openDialog({ kind: "verdicts" })}
    >
      <span className="counters-value row bold unbroken">
        {isWhole ? <Check aria-hidden="true" /> : isOpen ? null : <X aria-hidden="true" />}
        {isWhole ? null : count(lost)}
      </span>{" "}
      <span className="counters-name strong">{name}</span>
      {note === undefined ? null : <span className="counters-note small faint"> {note}</span>}
    </button>
  );
}

/** Marks `cell` as tight while its counters have no room in their usual form. Returns a function that ends this. */
function keepCountersInside(cell: HTMLElement): () => void {
  const measure = () => {
    cell.toggleAttribute("data-tight", false);
    const room = cell.getBoundingClientRect();
    const last = cell.lastElementChild?.getBoundingClientRect() ?? room;
    cell.toggleAttribute("data-tight", last.right > room.right + 1 || last.bottom > room.bottom + 1);
  };
  measure();
  // Fitting changes sizes too, which an observer of sizes must leave to the next frame.
  return watchRow(cell, () => requestAnimationFrame(measure), measure);
}

/** The counters at the upper right of the stage. `isWrong` adds a mark that the search result beside them is wrong. */
export function StageCounters({ isWrong = false }: { readonly isWrong?: boolean }) {
  const isWhole = useView((state) => lossCounts(state).total === 0);
  const values = useView(useShallow((state) => COUNTERS.map(({ value }) => value(state))));
  const cell = useRef<HTMLElement>(null);
  useLayoutEffect(() => (cell.current === null ? undefined : keepCountersInside(cell.current)), []);
  return (
    <section className="counters line to-right" aria-label="Saved and lost so far" ref={cell}>
      {COUNTERS.map(({ name, note, meaning }, at) => {
        const value = values[at];
        if (value === undefined) return null;
        return (
          <dl key={name} className="counters-item">
            <dt className="counters-name quiet">
              <Tip text={meaning}>
                <button type="button" className="unbroken" aria-label={`${count(value)} ${name}`}>
                  {name}
                </button>
              </Tip>
            </dt>
            <dd className="counters-note small faint">{note}</dd>
            <dd className="counters-value row bold unbroken" aria-hidden="true">
              {count(value)}
            </dd>
          </dl>
        );
      })}
      {isWrong ? (
        <dl className="counters-item">
          <dt className="counters-name late strong">wrong answer</dt>
          <dd className="counters-value row bold unbroken flagged">1</dd>
        </dl>
      ) : null}
      {/* Beside a wrong answer, "nothing lost" would be understood as "everything is fine", so it is left out. */}
      {isWrong && isWhole ? null : <Lost />}
    </section>
  );
}
