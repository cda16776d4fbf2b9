/** The list below the kind of store: all kinds, the numbers N, W and R, and links to comparisons. */

import { Popover } from "@base-ui/react/popover";
import { type KeyboardEvent, type ReactNode, type Ref, useEffect, useEffectEvent, useRef } from "react";
import type { ReplicationMode } from "../../../model/protocol/config.ts";
import { DEFAULT_SHARDS, type ShardsConfig } from "../../../model/protocol/shards.ts";
import { attempt } from "../../page/attempt.ts";
import { chooseMode } from "../../page/changeCluster.ts";
import { changeShards, leaveShards } from "../../page/changeShards.ts";
import { putNumbersBack } from "../../page/ownRun.ts";
import { MODE_TITLES } from "../../store/kindOfRun.ts";
import { isPuzzled } from "../../store/puzzle.ts";
import { KINDS, kindWords } from "../../words/kinds.ts";
import { actionById } from "../actions.ts";
import { useServices, useView } from "../appContext.ts";
import { LinkButton } from "../controls/LinkButton.tsx";
import type { PopupProps } from "../controls/PopupButton.tsx";
import { performAction } from "../performAction.ts";
import { dotsWidth, KindDots } from "./KindDots.tsx";
import { ModeSegments, QuorumNote, QuorumSteppers } from "./ModeControls.tsx";
import { StoreSegments } from "./StoreSegments.tsx";

/** The line of the choice "Many shards", with the numbers of the open store or of a new one. */
function shardWords(shards: ShardsConfig | undefined): string {
  const { count, machines } = shards ?? DEFAULT_SHARDS;
  return `The data is cut into ${count} parts, on ${machines} machines.`;
}

/** The icon for shards: a small table of rows and columns. */
function ShardSigns({ width }: { readonly width: number }) {
  const places = [0, 1, 2].flatMap((row) => [0, 1, 2].map((column) => [row, column] as const));
  return (
    <svg width={width} height={30} aria-hidden="true">
      {places.map(([row, column]) => (
        <circle
          key={`${row} ${column}`}
          cx={8.5 + 15 * column}
          cy={5 + 10 * row}
          r={3.4}
          fill={row === column ? "currentColor" : "none"}
          stroke="currentColor"
          strokeWidth={1.4}
        />
      ))}
    </svg>
  );
}

interface ChoiceProps {
  readonly ref?: Ref<HTMLButtonElement> | undefined;
  readonly name: string;
  readonly words: string;
  readonly digit: number;
  readonly isChosen: boolean;
  readonly onChoose: () => void;
  readonly children: ReactNode;
}

/** One kind of store in the list, with its picture and the digit that chooses it. */
function Choice({ ref, name, words, digit, isChosen, onChoose, children }: ChoiceProps) {
  return (
    <li>
      <button
        ref={ref}
        type="button"
        className="kind-choice inverts row gap-4 wide round pad-y-2 pad-x-4"
        aria-pressed={isChosen}
        onClick={onChoose}
      >
        {children}
        <span className="grow">
          <strong className="large bold block">{name}</strong>
          <span className="kind-choice-words">{words}</span>
        </span>
        <kbd className="medium">{digit}</kbd>
      </button>
    </li>
  );
}

/** The list of the kinds of store, below its button. Digit keys choose a kind, too. */
export default function KindPopup({ isOpen, anchor, onOpen, early }: PopupProps) {
  const services = useServices();
  const cluster = useView((state) => state.config?.cluster);
  const shards = useView((state) => state.store?.config);
  const chosen = useRef<HTMLButtonElement>(null);
  const choose = (kind: ReplicationMode) => {
    onOpen(false);
    // The store of a puzzle stays, so the kind is for each of its shards.
    if (shards !== undefined && !isPuzzled(services.store.getState()))
      void attempt(services, () => leaveShards(services, kind));
    else if (kind !== cluster?.mode) void chooseMode(services, kind);
  };
  const chooseShards = () => {
    onOpen(false);
    if (shards === undefined) void changeShards(services);
  };
  /** Chooses the kind of store that belongs to a digit key. Returns false if none does. */
  const press = (key: string): boolean => {
    const kind = KINDS[Number(key) - 1];
    if (kind !== undefined) choose(kind);
    else if (key === String(KINDS.length + 1)) chooseShards();
    else return false;
    return true;
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (!(event.ctrlKey || event.metaKey || event.altKey) && press(event.key)) event.preventDefault();
  };
  const pressEarly = useEffectEvent((key: string) => void press(key));
  useEffect(() => {
    if (isOpen && early !== undefined) pressEarly(early);
  }, [isOpen, early]);
  // The list marks and changes the kind of the open run.
  useEffect(() => {
    if (isOpen) putNumbersBack(services);
  }, [services, isOpen]);
  if (cluster === undefined) return null;
  const chosenMode = shards === undefined ? cluster.mode : undefined;
  const open = (id: string) => {
    onOpen(false);
    void performAction(actionById(id), services);
  };
  return (
    <Popover.Root open={isOpen} onOpenChange={onOpen}>
      <Popover.Portal container={anchor.current?.closest("header")}>
        <Popover.Positioner className="popup-positioner" anchor={anchor} sideOffset={6} align="start">
          <Popover.Popup
            className="popup kind-list pad-y-2 pad-x-2"
            initialFocus={chosen}
            finalFocus={anchor}
            onKeyDown={onKeyDown}
          >
            <Popover.Title className="only-read">Kind of store</Popover.Title>
            <ul>
              {KINDS.map((kind, at) => (
                <Choice
                  key={kind}
                  ref={kind === chosenMode ? chosen : undefined}
                  name={MODE_TITLES[kind]}
                  words={kindWords(kind, cluster)}
                  digit={at + 1}
                  isChosen={kind === chosenMode}
                  onChoose={() => choose(kind)}
                >
                  <KindDots cluster={{ ...cluster, mode: kind }} />
                </Choice>
              ))}
              <Choice
                ref={shards === undefined ? undefined : chosen}
                name="Many shards"
                words={shardWords(shards)}
                digit={KINDS.length + 1}
                isChosen={shards !== undefined}
                onChoose={chooseShards}
              >
                <ShardSigns width={dotsWidth(cluster)} />
              </Choice>
            </ul>
            {shards === undefined ? null : (
              <div className="kind-of-shards row wrap pad-y-2 pad-x-4">
                <span aria-hidden="true">In each shard</span>
                <ModeSegments label="In each shard" cluster={cluster} />
              </div>
            )}
            {shards === undefined ? null : <StoreSegments shards={shards} />}
            <div className="row gap-4 wrap line-above pad-y-2 pad-x-4">
              <QuorumSteppers cluster={cluster} />
            </div>
            <div className="kind-warnings raised pad-x-4">
              <QuorumNote cluster={cluster} />
            </div>
            <div className="row gap-4 wrap pad-y-2 pad-x-4">
              {shards === undefined ? (
                <LinkButton onPress={() => open("compare")}>Compare them on this run</LinkButton>
              ) : null}
              <LinkButton onPress={() => open("databases")}>In your database</LinkButton>
              <LinkButton onPress={() => open("worth")}>What sharding is worth</LinkButton>
            </div>
          </Popover.Popup>
        </Popover.Positioner>
      </Popover.Portal>
    </Popover.Root>
  );
}
