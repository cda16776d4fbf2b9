import { useState } from "react";
import { capitalize, plural } from "../../../../base/formatText.ts";
import { formatDuration } from "../../../../base/formatTime.ts";
import { seconds, toSeconds } from "../../../../base/units.ts";
import type { RandomFault, RandomFaultPlan } from "../../../../model/protocol/commands.ts";
import { inSeconds, LIMITS } from "../../../../model/protocol/config/limits.ts";
import { describeRandomFault } from "../../../narration/events/commandText.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { DialogFrame } from "../../shared/controls/DialogFrame.tsx";
import { FieldError } from "../../shared/controls/Field.tsx";
import { NumberField } from "../../shared/controls/NumberField.tsx";
import { SelectField } from "../../shared/controls/SelectField.tsx";
import { useCloseDialog, useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { submitFormCommand } from "../panels/settings/NumberSettingField.tsx";

type FaultKind = RandomFault["kind"];

const SLOW_FACTOR = 10;

const kinds: readonly FaultKind[] = ["crash", "pause", "slow", "isolate", "refuseWrites"];

const TARGETS = [
  { value: "machine", label: "One machine at a time" },
  { value: "zone", label: "One zone at a time" },
];

function createFault(kind: FaultKind, isSharded: boolean): RandomFault {
  // With shards, random crashes hit machines or whole zones, so they are power cuts.
  if (kind === "crash" && !isSharded) return { kind, silent: false };
  return kind === "slow" ? { kind, factor: SLOW_FACTOR } : { kind };
}

/** A four-second crash every ten seconds leaves three replicas enough time to elect a leader. */
const DEFAULT_TIMES = { every: seconds(10), lasts: seconds(4) };

function ActivePlan({ isSharded, onEnd }: { readonly isSharded: boolean; readonly onEnd: () => void }) {
  const gameDay = useViewState((state) => state.randomFaults);
  if (gameDay === undefined) return <p className="note">Random faults are off.</p>;
  const { plan, faultCount } = gameDay;
  return (
    <div className="row wrap justify-between" role="status">
      <p>
        {capitalize(describeRandomFault(plan, isSharded))} every {formatDuration(plan.every)}, for{" "}
        {formatDuration(plan.lasts)}: {plural(faultCount, "fault")} so far.
      </p>
      <Button onClick={onEnd}>Stop random faults</Button>
    </div>
  );
}

/** Configures a fault that hits a random replica, machine or zone at regular intervals until the user stops it. */
export function RandomFaultsDialog() {
  const services = useServices();
  const close = useCloseDialog();
  const activePlan = useViewState((state) => state.randomFaults?.plan);
  const isSharded = useViewState(({ sharded }) => sharded !== undefined);
  const hasZones = useViewState(({ sharded }) => (sharded?.config.zones ?? []).length > 1);
  const [{ byZone, ...draft }, setDraft] = useState<RandomFaultPlan>(
    activePlan ?? { fault: createFault("crash", isSharded), ...DEFAULT_TIMES },
  );
  const hitsMachines = isSharded && draft.fault.kind !== "refuseWrites";
  const plan: RandomFaultPlan = hitsMachines && byZone ? { ...draft, byZone } : draft;
  const target = plan.byZone ? "zone" : hitsMachines ? "machine" : "replica";
  const choices = kinds.map((value) => ({
    value,
    label: capitalize(describeRandomFault({ fault: createFault(value, isSharded), byZone }, isSharded)),
  }));
  const [problem, setProblem] = useState<string>();
  const submit = async (next: RandomFaultPlan | undefined) => {
    const submitProblem = await submitFormCommand(services, { kind: "setGameDay", plan: next });
    setProblem(submitProblem);
    if (submitProblem === undefined) close();
  };
  const change = (part: Partial<RandomFaultPlan>) => setDraft((previous) => ({ ...previous, ...part }));
  return (
    <DialogFrame
      title="Random faults"
      description={`A fault hits a random running ${target} at regular intervals of simulated time, starting now. The same seed picks the same ${target}s.`}
    >
      <ActivePlan isSharded={isSharded} onEnd={() => void submit(undefined)} />
      <SelectField
        label="Fault"
        value={plan.fault.kind}
        choices={choices}
        onChoose={(kind) => change({ fault: createFault(kind, isSharded) })}
      />
      {hasZones && hitsMachines ? (
        <SelectField
          label="Target"
          value={target}
          choices={TARGETS}
          onChoose={(scope) => change({ byZone: scope === "zone" || undefined })}
        />
      ) : null}
      <NumberField
        range={{ label: "Every", ...inSeconds(LIMITS.gameDayEvery) }}
        value={toSeconds(plan.every)}
        onValue={(interval) => change({ every: seconds(interval) })}
      />
      <NumberField
        range={{ label: "Duration", ...inSeconds(LIMITS.gameDayLasts) }}
        value={toSeconds(plan.lasts)}
        onValue={(duration) => change({ lasts: seconds(duration) })}
      />
      {problem === undefined ? null : <FieldError>{problem}</FieldError>}
      <div className="flex wrap push-right">
        <Button onClick={close}>Cancel</Button>
        <Button kind="main" onClick={() => void submit(plan)}>
          {activePlan === undefined ? "Start" : "Restart"}
        </Button>
      </div>
    </DialogFrame>
  );
}
