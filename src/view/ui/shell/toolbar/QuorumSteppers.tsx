/** Controls for the replica count (N), write quorum (W) and read quorum (R), with their warnings. */

import { Check, Minus, Plus, TriangleAlert } from "lucide-react";
import { type ClusterConfig, MAX_UI_REPLICAS } from "../../../../model/protocol/config/config.ts";
import {
  metadataOf,
  replicasToAcknowledge,
  usesReadQuorum,
  usesWriteQuorum,
} from "../../../../model/protocol/config/effectiveConfig.ts";
import { countUsableStandIns, hasSloppyReads } from "../../../../model/protocol/leaderless/standIns.ts";
import { changeConfig } from "../../../controllers/config/changeConfig.ts";
import { READ_POLICY_LABELS } from "../../../narration/events/commandText.ts";
import { getQuorumWarnings } from "../../../store/clusterSelectors.ts";
import { isPuzzleOpen } from "../../../store/lessons/puzzle.ts";
import { stepReplicaCount } from "../../shared/clusterForm/startCluster.ts";
import { ariaButtonProps } from "../../shared/controls/ariaButtonProps.ts";
import { Tooltip } from "../../shared/controls/Tooltip.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { useLatestChoice } from "../../shared/hooks/useLatestChoice.ts";

interface StepperProps {
  readonly letter: string;
  readonly name: string;
  readonly tip: string;
  /** The label after the number. */
  readonly label: string;
  readonly value: number;
  readonly max: number;
  /** True when the mode or the read policy determines `value`, rather than this number's own setting. */
  readonly isOverridden: boolean;
  /** True when the number cannot be changed at present. */
  readonly isFixed: boolean;
  /** Called with 1 or -1. If the setting is off, the first press only turns it on. */
  readonly onStep: (delta: number) => void;
}

/** A number with buttons to change it. At a limit, the button keeps the focus, and is announced as disabled. */
function Stepper({ letter, name, tip, label, value, max, isOverridden, isFixed, onStep }: StepperProps) {
  const step = (delta: number) => {
    const next = isOverridden && delta > 0 ? value : value + delta;
    return ariaButtonProps(!isFixed && next >= 1 && next <= max, () => onStep(delta));
  };
  return (
    <fieldset className="row">
      <legend className="sr-only">{name}</legend>
      <Tooltip text={tip}>
        <button type="button" className="tip-sign" aria-label={`What ${letter} means`}>
          {letter}
        </button>
      </Tooltip>
      <span className="box flex gap-0">
        <button type="button" className="bar-step place-centre stack" aria-label={`Decrease ${letter}`} {...step(-1)}>
          <Minus size={14} aria-hidden="true" />
        </button>
        <output className="strong self-centre pad-x-1" aria-label={`${name} of ${max}${isOverridden ? ", off" : ""}`}>
          {isOverridden ? <span className="faint">{value}</span> : value}
        </output>
        <button type="button" className="bar-step place-centre stack" aria-label={`Increase ${letter}`} {...step(1)}>
          <Plus size={14} aria-hidden="true" />
        </button>
      </span>
      {label}
    </fieldset>
  );
}

function writeTip(cluster: ClusterConfig): string {
  const { mode, replicaCount, controller } = cluster;
  if (metadataOf(cluster)?.excludeAfter)
    return "W: how many replicas must store a write. It can shrink while replicas are unreachable.";
  if (countUsableStandIns(cluster) > 0)
    return "W: how many replicas or stand-ins must store a write. One must be a replica.";
  switch (mode) {
    case "asynchronous":
      return "W does not apply in asynchronous mode. The leader acknowledges a write without waiting for followers.";
    case "quorum":
    case "leaderless":
      return controller
        ? "W: the size of the in-sync set while enough replicas are healthy."
        : "W: how many replicas must store a write before it is acknowledged.";
    case "synchronous":
      return `W does not apply in synchronous mode. A write waits for all ${controller ? "in-sync" : replicaCount} replicas.`;
  }
}

/** The explanation of R, with the reason when it has no effect at present. */
function readTip(cluster: ClusterConfig): string {
  const description = `R: how many replicas${hasSloppyReads(cluster) ? " or stand-ins" : ""} must answer a read.`;
  const { readPolicy } = cluster;
  if (usesReadQuorum(cluster)) return description;
  const policyText = `The current read policy is “${READ_POLICY_LABELS[readPolicy]}”.`;
  return `${description} It applies only to quorum reads. Press + to switch to them. ${policyText}`;
}

function formatAnswerCount(readQuorum: number): string {
  return readQuorum === 1 ? "one replica" : `${readQuorum} replicas`;
}

interface QuorumSteppersProps {
  readonly cluster: ClusterConfig;
}

function ReplicaCount({
  cluster: { replicaCount, standIns = 0 },
  onStep,
}: QuorumSteppersProps & Pick<StepperProps, "onStep">) {
  const isPuzzle = useViewState(isPuzzleOpen);
  const isSharded = useViewState(({ sharded }) => sharded !== undefined);
  return (
    <Stepper
      letter="N"
      name="N, replicas"
      tip={`N: the number of replicas. ${isPuzzle ? "You cannot change it here in a puzzle." : "Changing it starts a new run, which you can undo."}`}
      label={`${replicaCount === 1 ? "replica" : "replicas"}${isSharded ? " per shard" : ""}`}
      value={replicaCount}
      max={Math.max(replicaCount, MAX_UI_REPLICAS - standIns)}
      isOverridden={false}
      isFixed={isPuzzle}
      onStep={onStep}
    />
  );
}

/** The controls for N, W and R. */
export function QuorumSteppers(props: QuorumSteppersProps) {
  const services = useServices();
  // The shown cluster only anticipates the steps. Each step starts from the numbers that the run has at its turn.
  const [cluster, choose] = useLatestChoice(props.cluster, (_, send: () => Promise<void>) => send());
  const { writeQuorum, readQuorum, replicaCount } = cluster;
  const isFixed = !usesWriteQuorum(cluster);
  // The mode may be about to change, so during a replay a step of W is sent and decided at its turn.
  const isReplaying = useViewState(({ loadProgress }) => loadProgress !== undefined);
  const stepCount = (delta: number): void => {
    const count = replicaCount + delta;
    const quorums = { writeQuorum: Math.min(writeQuorum, count), readQuorum: Math.min(readQuorum, count) };
    choose({ ...cluster, ...quorums, replicaCount: count }, () => stepReplicaCount(services, delta));
  };
  const sendWriteStep = (delta: number) =>
    changeConfig(services, ({ cluster: newest }) => {
      const next = newest.writeQuorum + delta;
      if (!usesWriteQuorum(newest)) return writeTip(newest);
      if (next < 1 || next > newest.replicaCount) return undefined;
      return { kind: "setQuorum", writeQuorum: next, readQuorum: newest.readQuorum };
    });
  const sendReadStep = (delta: number) =>
    changeConfig(
      services,
      ({ cluster: newest }) => {
        const { stalenessBound } = newest;
        if (!usesReadQuorum(newest)) return { kind: "setPolicy", readPolicy: "quorum", stalenessBound };
        const next = newest.readQuorum + delta;
        if (next < 1 || next > newest.replicaCount) return undefined;
        return { kind: "setQuorum", writeQuorum: newest.writeQuorum, readQuorum: next };
      },
      ({ kind }, { cluster: newest }) =>
        kind === "setPolicy"
          ? `Quorum reads are on: each read waits for ${formatAnswerCount(newest.readQuorum)}.`
          : undefined,
    );
  const stepWrite = (delta: number): void =>
    choose({ ...cluster, writeQuorum: writeQuorum + delta }, () => sendWriteStep(delta));
  const stepRead = (delta: number): void =>
    choose(
      usesReadQuorum(cluster) ? { ...cluster, readQuorum: readQuorum + delta } : { ...cluster, readPolicy: "quorum" },
      () => sendReadStep(delta),
    );
  return (
    <>
      <ReplicaCount cluster={cluster} onStep={stepCount} />
      <Stepper
        letter="W"
        name="W, write quorum"
        tip={writeTip(cluster)}
        label="per write"
        value={replicasToAcknowledge(cluster)}
        max={replicaCount}
        isOverridden={isFixed}
        isFixed={isFixed && !isReplaying}
        onStep={stepWrite}
      />
      <Stepper
        letter="R"
        name="R, read quorum"
        tip={readTip(cluster)}
        label="per read"
        value={usesReadQuorum(cluster) ? readQuorum : 1}
        max={replicaCount}
        isOverridden={!usesReadQuorum(cluster)}
        isFixed={false}
        onStep={stepRead}
      />
    </>
  );
}

/** Says whether the quorums overlap, and warns if W or R is unsafe. */
export function QuorumNotes({ cluster }: { readonly cluster: ClusterConfig }) {
  const shard = useViewState(({ sharded }) => sharded?.selectedShard);
  const { loss, overlap } = getQuorumWarnings(shard === undefined ? cluster : { ...cluster, shard });
  const warnings = [loss, overlap].filter((warning) => warning !== undefined);
  const quorumsOverlap = overlap === undefined && usesReadQuorum(cluster);
  if (warnings.length === 0 && !quorumsOverlap) return null;
  return (
    <div className="flex small wrap" role="status">
      {quorumsOverlap ? (
        <p className="row strong">
          <Check size={14} aria-hidden="true" />
          {`${replicasToAcknowledge(cluster)} + ${cluster.readQuorum} > ${cluster.replicaCount}: every read quorum overlaps every write quorum`}
        </p>
      ) : null}
      {warnings.map((warning) => (
        <p key={warning} className="bar-warning row strong">
          <TriangleAlert size={14} aria-hidden="true" />
          <span>{warning}</span>
        </p>
      ))}
    </div>
  );
}
