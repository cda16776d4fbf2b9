/** The line below the picture of all shards: buttons that show a change beforehand, and the signs that are in use. */
import type { Ref } from "react";
import type { StoreFrame } from "../../../model/protocol/frame.ts";
import type { MergedAnswer } from "../../../model/protocol/shards.ts";
import { hasOpenQuestion, isTaught, playOf } from "../../store/course.ts";
import type { Supposed } from "../../store/interfaceState.ts";
import { kindWordsOf } from "../../store/kindWords.ts";
import { runningIn } from "../../store/wholeStore.ts";
import { canJoin } from "../../words/storePlan.ts";
import { actionById } from "../actions.ts";
import { useServices, useView } from "../appContext.ts";
import { Button } from "../controls/Button.tsx";
import { shapeOfRole } from "../draw/replicaStory.ts";
import { isFramed } from "../framed.ts";
import { keyLabel, performAction } from "../performAction.ts";
import { supposing } from "./machineEntries.ts";
import { useMessageSigns } from "./useMessageSigns.ts";
import { squareSize } from "./Work.tsx";

interface FootProps {
  readonly ref: Ref<HTMLDivElement>;
  readonly store: StoreFrame;
  readonly supposed: Supposed["what"] | undefined;
  /** The searches that stand beside the shards. */
  readonly answers: readonly MergedAnswer[];
  /** True if an earlier search stands beside the newest one. Neither shows its products then. */
  readonly isCompared: boolean;
  /** True if the table keeps places for new copies. */
  readonly hasNewCopies: boolean;
  /** True when the grid marks places that copies have left. They have the ring of a new copy. */
  readonly hasMoved: boolean;
}

function Buttons({ store, supposed }: Pick<FootProps, "store" | "supposed">) {
  const services = useServices();
  const suppose = actionById("suppose");
  // During lessons and presentations the key means something else, and on an embedded page it does nothing.
  const hasKey = useView((state) => !(isFramed() || state.presents || isTaught(state)));
  const join = supposing(supposed === "joins" ? undefined : { what: "joins" });
  const zone = store.config.zones?.find(({ name }) => runningIn(store, name).length > 0)?.name;
  const darken = supposing(supposed === "dark" || zone === undefined ? undefined : { what: "dark", zone });
  return (
    <>
      <Button aria-pressed={supposed === "dies"} onClick={() => void performAction(suppose, services)}>
        What if one dies? {hasKey ? <kbd>{keyLabel(suppose?.key ?? "")}</kbd> : null}
      </Button>
      {canJoin(store) ? (
        <Button aria-pressed={supposed === "joins"} onClick={() => join(services)}>
          What if one joins?
        </Button>
      ) : null}
      {zone === undefined ? null : (
        <Button aria-pressed={supposed === "dark"} onClick={() => darken(services)}>
          What if a zone goes dark?
        </Button>
      )}
    </>
  );
}

function hasWaited({ parts }: MergedAnswer): boolean {
  return parts.some(({ outcome, asked }) => outcome !== "answered" || asked.length > 1);
}

function hasMissed({ missing = [] }: MergedAnswer): boolean {
  return missing.some(({ why }) => why === "notAsked");
}

export function GridFoot({ ref, store, supposed, answers, isCompared, hasNewCopies, hasMoved }: FootProps) {
  const { copySign } = useView(kindWordsOf);
  const isOpen = useView(hasOpenQuestion);
  // A lesson in front of a class has its own way to ask what if, and needs the room.
  const hasButtons = useView((state) => !(state.presents && playOf(state) !== undefined));
  const size = squareSize(store);
  const { hasVotes, hasPieces, mostCounted } = useMessageSigns();
  const hasCandidate = store.shards.some(({ copies }) => copies.some((copy) => shapeOfRole(copy) === "candidate"));
  const rings = [...(hasNewCopies ? ["new copy"] : []), ...(hasMoved ? ["a copy has moved away"] : [])];
  const signs = [
    [copySign.sign, copySign.words, true],
    ["asked", "was asked", answers.length > 0],
    ["found", "product found", answers.length > 0 && !isCompared],
    ["missed", "near, and missed", !isOpen && answers.some(hasMissed)],
    ["waited", "waited in vain", answers.some(hasWaited)],
    ["new", rings.join(", or "), rings.length > 0],
    ["pile", size === 1 ? "a message waits" : `${size} messages wait`, store.machines.some(({ busy }) => busy > 0)],
    ["votes", "election", hasCandidate || hasVotes],
    ["piece", "piece of a copy", hasPieces],
    ["counted", `×${mostCounted}: changes in one message`, mostCounted > 0],
  ] as const;
  return (
    <div ref={ref} className="shards-foot row wrap quiet pad-y-1">
      {hasButtons ? <Buttons store={store} supposed={supposed} /> : null}
      <ul className="line gap-4 wrap" aria-hidden="true">
        {signs.map(([sign, words, isUsed]) =>
          isUsed ? (
            <li key={sign} data-sign={sign}>
              {words}
            </li>
          ) : null,
        )}
        {supposed === "dies" || supposed === "leaves" ? <li>press another machine</li> : null}
        {supposed === "dark" ? <li>press another zone</li> : null}
      </ul>
    </div>
  );
}
