/** Controls for the mode, W (copies of a write), R (answers to a read) and N (replicas), and warnings about them. */
import { Minus, Plus, TriangleAlert } from "lucide-react";
import { type ClusterConfig, MAX_INTERFACE_REPLICAS, type ReplicationMode } from "../../../model/protocol/config.ts";
import { requiredCopies, waitsForR, waitsForW } from "../../../model/protocol/inForce.ts";
import { chooseMode } from "../../page/changeCluster.ts";
import { changeConfig } from "../../page/giveCommand.ts";
import { proposeRun } from "../../page/runChanges.ts";
import { quorumWarnings } from "../../store/clusterShape.ts";
import { POLICY_NAMES } from "../../store/commandWords.ts";
import { useServices } from "../appContext.ts";
import { pressable } from "../controls/pressable.ts";
import { Segmented, type SegmentedChoice } from "../controls/Segmented.tsx";
import { Tip } from "../controls/Tip.tsx";

const MODES: readonly SegmentedChoice<ReplicationMode>[] = [
  { value: "asynchronous", label: "Async", tail: "hronous" },
  { value: "quorum", label: "Quorum" },
  { value: "synchronous", label: "Sync", tail: "hronous" },
  { value: "leaderless", label: "Leaderless" },
];

/** The modes side by side. A store of shards stays one, and each shard gets the mode. */
export function ModeSegments({ label, cluster }: { readonly label: string; readonly cluster: ClusterConfig }) {
  const services = useServices();
  const choose = (mode: ReplicationMode) => void chooseMode(services, mode);
  return <Segmented label={label} value={cluster.mode} choices={MODES} onChoose={choose} />;
}

const COUNTS = Array.from({ length: MAX_INTERFACE_REPLICAS }, (_, at) => at + 1);

/** The choices for N. They include the present number, which may be larger in a run from a file. */
function countsWith(replicaCount: number): readonly number[] {
  return COUNTS.includes(replicaCount) ? COUNTS : [...COUNTS, replicaCount];
}

interface StepperProps {
  readonly letter: string;
  readonly name: string;
  readonly tip: string;
  /** A text after the number, which the list of kinds shows. The bar has no room for it. */
  readonly word: string;
  readonly value: number;
  readonly max: number;
  /** True when the number has no effect at present. */
  readonly isOff: boolean;
  /** True when the number cannot be changed at present. */
  readonly isFixed: boolean;
  /** Called with 1 or -1. If the number has no effect at present, the first press only makes it take effect. */
  readonly onStep: (by: number) => void;
}

/** A number with buttons to change it. At a limit, the button keeps the focus, and is announced as disabled. */
function Stepper({ letter, name, tip, word, value, max, isOff, isFixed, onStep }: StepperProps) {
  const step = (by: number) => {
    const next = isOff ? value : value + by;
    return pressable(!isFixed && next >= 1 && next <= max, () => onStep(by));
  };
  return (
    <fieldset className="row">
      <legend className="only-read">{name}</legend>
      <Tip text={tip}>
        <button type="button" className="tip-sign" aria-label={`What ${letter} means`}>
          {letter}
        </button>
      </Tip>
      <span className="box line gap-0">
        <button type="button" className="bar-step centre rows" aria-label={`Decrease ${letter}`} {...step(-1)}>
          <Minus size={14} aria-hidden="true" />
        </button>
        <output className="strong at-middle pad-x-1" aria-label={`${name} of ${max}${isOff ? ", off" : ""}`}>
          {isOff ? <s className="faint">{value}</s> : value}
        </output>
        <button type="button" className="bar-step centre rows" aria-label={`Increase ${letter}`} {...step(1)}>
          <Plus size={14} aria-hidden="true" />
        </button>
      </span>
      <span className="bar-quorum-word">{word}</span>
    </fieldset>
  );
}

function writeTip({ mode, replicaCount }: ClusterConfig): string {
  switch (mode) {
    case "asynchronous":
      return "W acts in quorum mode. Asynchronous acknowledges a write at the leader's own copy.";
    case "quorum":
    case "leaderless":
      return "W: copies on disk before a write is acknowledged.";
    case "synchronous":
      return `W acts in quorum mode. Synchronous waits for all ${replicaCount} copies.`;
  }
}

/** The explanation of R, with the reason when it has no effect at present. */
function readTip(cluster: ClusterConfig): string {
  const what = "R: answers of replicas that a read waits for, of all that it asks.";
  const { readPolicy } = cluster;
  if (waitsForR(cluster)) return what;
  const now = `Now reads go by the policy “${POLICY_NAMES[readPolicy]}”.`;
  return `${what} It acts only under the read policy “quorum R”; + or − chooses that policy, with the number that stands here. ${now}`;
}

function answersWords(readQuorum: number): string {
  return readQuorum === 1 ? "one answer" : `${readQuorum} answers`;
}

/** The list for N, the number of replicas. A dialog asks whether another number holds from now on. */
function ReplicaCount({ replicaCount }: Pick<ClusterConfig, "replicaCount">) {
  const services = useServices();
  return (
    <span className="row">
      <Tip text="N: replicas of the cluster. Another number holds from now on, or from the beginning; you are asked which.">
        <button type="button" className="tip-sign" aria-label="What N means">
          N
        </button>
      </Tip>
      <select
        className="field-input bar-count"
        aria-label="N, replicas"
        value={replicaCount}
        onChange={({ target }) => void proposeRun(services, { replicaCount: Number(target.value) })}
      >
        {countsWith(replicaCount).map((count) => (
          <option key={count} value={count}>
            {count}
          </option>
        ))}
      </select>
      <span className="bar-quorum-word">copies</span>
    </span>
  );
}

/** The controls for W (copies of a write), R (answers to a read) and N (replicas), in a row. */
export function QuorumSteppers({ cluster }: { readonly cluster: ClusterConfig }) {
  const services = useServices();
  const { readQuorum, replicaCount } = cluster;
  const isFixed = !waitsForW(cluster);
  // Steps start from the newest numbers, because the displayed ones may be outdated after two quick presses.
  const stepWrite = (by: number) =>
    void changeConfig(services, ({ cluster: newest }) => {
      const next = newest.writeQuorum + by;
      if (!waitsForW(newest) || next < 1 || next > newest.replicaCount) return undefined;
      return { kind: "setQuorum", writeQuorum: next, readQuorum: newest.readQuorum };
    });
  const stepRead = (by: number) =>
    void changeConfig(
      services,
      ({ cluster: newest }) => {
        const { stalenessBound } = newest;
        if (!waitsForR(newest)) return { kind: "setPolicy", readPolicy: "quorum", stalenessBound };
        const next = newest.readQuorum + by;
        if (next < 1 || next > newest.replicaCount) return undefined;
        return { kind: "setQuorum", writeQuorum: newest.writeQuorum, readQuorum: next };
      },
      ({ kind }, { cluster: newest }) =>
        kind === "setPolicy"
          ? `R acts now: a read waits for ${answersWords(newest.readQuorum)} (read policy “quorum R”).`
          : undefined,
    );
  return (
    <>
      <Stepper
        letter="W"
        name="W, write quorum"
        tip={writeTip(cluster)}
        word="before “saved”"
        value={requiredCopies(cluster)}
        max={replicaCount}
        isOff={isFixed}
        isFixed={isFixed}
        onStep={stepWrite}
      />
      <Stepper
        letter="R"
        name="R, read quorum"
        tip={readTip(cluster)}
        word={waitsForR(cluster) ? (readQuorum === 1 ? "answers a search" : "answer a search") : "off: one answers"}
        value={readQuorum}
        max={replicaCount}
        isOff={!waitsForR(cluster)}
        isFixed={false}
        onStep={stepRead}
      />
      <ReplicaCount replicaCount={replicaCount} />
    </>
  );
}

/** Warnings when the write quorum W or the read quorum R is unsafe; empty otherwise. */
export function QuorumNote({ cluster }: { readonly cluster: ClusterConfig }) {
  const { majority, overlap } = quorumWarnings(cluster);
  const warnings = [majority, overlap].filter((warning) => warning !== undefined);
  if (warnings.length === 0) return null;
  return (
    <div className="line small wrap" role="status">
      {warnings.map((warning) => (
        <p key={warning} className="bar-warning row strong">
          <TriangleAlert size={14} aria-hidden="true" />
          <span>{warning}</span>
        </p>
      ))}
    </div>
  );
}
