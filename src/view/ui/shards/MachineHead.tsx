/** The head of a column in the picture of all shards: a machine with its state, and a menu of actions. */
import { Hourglass, Pause, Snail, TriangleAlert, Unplug, X } from "lucide-react";
import { machineName, shardName } from "../../../model/protocol/shards.ts";
import type { Supposed } from "../../store/interfaceState.ts";
import type { MachineSummary } from "../../store/wholeStore.ts";
import { secondsLeft } from "../../words/storeHealing.ts";
import { canLeave } from "../../words/storePlan.ts";
import { useServices, useView } from "../appContext.ts";
import { HeadButton } from "./HeadButton.tsx";
import { entriesOfMachine, restartWarning } from "./machineEntries.ts";
import { Pile } from "./Work.tsx";

/** The words for the troubles of a machine, each with the sign that stands for it in a narrow column. */
const SIGNS = {
  down: X,
  dies: TriangleAlert,
  paused: Pause,
  "cut off": Unplug,
  slow: Snail,
  silent: Hourglass,
} as const;

type Trouble = keyof typeof SIGNS;

/** The reason why a machine cannot do its work; undefined if it can. */
function troubleWords({ isUp, isPaused, slowFactor }: MachineSummary, isCutOff: boolean): Trouble | undefined {
  if (!isUp) return "down";
  if (isPaused) return "paused";
  if (isCutOff) return "cut off";
  return slowFactor > 1 ? "slow" : undefined;
}

function stateWords({ isLeaving, leads, shards }: MachineSummary): string {
  if (isLeaving) return "leaving";
  if (shards.length === 0) return "empty";
  if (leads.length === 0) return "";
  return `leads ${leads.length > 1 ? `×${leads.length}` : leads.map(shardName).join()}`;
}

/** The word for a trouble, or the seconds `left` until the machine is given up. A narrow column shows the sign or the bare number instead. */
function TroubleTag({ trouble, left }: { readonly trouble: Trouble; readonly left: number | undefined }) {
  const Sign = SIGNS[trouble];
  return (
    <span className="shards-line shards-trouble if-room" title={trouble}>
      <span className="shards-sign strong" aria-hidden="true" data-left={left}>
        {left === undefined ? <Sign /> : null}
      </span>
      {left === undefined ? (
        <span className="flagged">{trouble}</span>
      ) : (
        <span className="flagged">
          <span className="only-read">{trouble}, given up in </span>
          {left} s
        </span>
      )}
    </span>
  );
}

interface MachineHeadProps {
  readonly machine: MachineSummary;
  readonly isCutOff: boolean;
  /** True if a lesson asks about the death of this machine, which comes next. */
  readonly isDying: boolean;
  /** True while a question of a lesson hides the state of all shards. */
  readonly isHidden: boolean;
  /** Number of waiting messages for which a square stands; undefined if work takes no time in this store. */
  readonly square: number | undefined;
  readonly supposed: Supposed | undefined;
}

/**
 * The head of a machine's column. A press opens the menu of the machine. While a person considers that another machine
 * dies or leaves, a press considers the same for this one.
 */
export function MachineHead({ machine, isCutOff, isDying, isHidden, square, supposed }: MachineHeadProps) {
  const { store } = useServices();
  const isHealable = useView(({ cuts }) => cuts.length > 0);
  const isSpare = useView(({ store, config }) => canLeave(store, config?.cluster, machine.id));
  const left = useView(({ store, virtualNow }) =>
    secondsLeft(store?.missing.filter((one) => one.machine === machine.id) ?? [], virtualNow),
  );
  const name = machineName(machine.id);
  const fate = supposed !== undefined && "machine" in supposed ? supposed : undefined;
  const isChoice = fate !== undefined && fate.machine !== machine.id && machine.isUp && machine.shards.length > 0;
  const isSupposed = fate?.machine === machine.id;
  const trouble = isDying ? "dies" : (troubleWords(machine, isCutOff) ?? (left === undefined ? undefined : "silent"));
  const state = isSupposed ? `if it ${fate.what}` : stateWords(machine);
  // A narrow table has no room for what the frame of a column or the ring of a copy shows.
  const isSeen = isSupposed || state.startsWith("leads");
  return (
    <HeadButton
      className="shards-machine wide to-middle unbroken"
      data-machine={machine.id}
      name={name}
      entriesIn={(now) => entriesOfMachine(machine, { isHealable, canLeave: isSpare, warning: restartWarning(now) })}
      onChoose={isChoice ? () => store.setState({ supposed: { ...fate, machine: machine.id } }) : undefined}
    >
      <strong className={machine.isUp ? "large bold block" : "large bold block faint"}>{name}</strong>{" "}
      {trouble === undefined || isSupposed ? (
        <span className={`shards-line ${isSupposed ? "strong" : "quiet"} ${isSeen ? "if-room" : "block"}`}>
          {state}
        </span>
      ) : (
        <TroubleTag trouble={trouble} left={isHidden ? undefined : left} />
      )}
      {square === undefined ? null : <Pile machine={machine} size={square} />}
    </HeadButton>
  );
}
