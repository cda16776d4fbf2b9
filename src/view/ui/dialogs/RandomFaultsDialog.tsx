import { useState } from "react";
import { capitalize, plural } from "../../../base/formatText.ts";
import { seconds, toSeconds } from "../../../base/units.ts";
import type { RandomFault, RandomFaultPlan } from "../../../model/protocol/commands.ts";
import { inSeconds, LIMITS } from "../../../model/protocol/limits.ts";
import { describeRandomFault } from "../../narration/commandText.ts";
import { describeDuration } from "../../store/format.ts";
import { Button } from "../controls/Button.tsx";
import { DialogFrame } from "../controls/DialogFrame.tsx";
import { FieldError } from "../controls/Field.tsx";
import { NumberField } from "../controls/NumberField.tsx";
import { SelectField } from "../controls/SelectField.tsx";
import { useCloseDialog, useServices, useView } from "../hooks/appContext.ts";
import { submitFormCommand } from "../panels/settings/NumberSettingField.tsx";

type FaultKind = RandomFault["kind"];

const SLOW_FACTOR = 10;

const kinds: readonly FaultKind[] = ["crash", "pause", "slow", "isolate", "refuseWrites"];

const CRASH = { kind: "crash", silent: false } as const;

function createFault(kind: FaultKind): RandomFault {
  if (kind === "crash") return CRASH;
  return kind === "slow" ? { kind, factor: SLOW_FACTOR } : { kind };
}

const choices = kinds.map((value) => ({ value, label: capitalize(describeRandomFault(createFault(value))) }));

/** A four-second crash every ten seconds leaves three replicas enough time to elect a leader. */
const DEFAULT_PLAN: RandomFaultPlan = { fault: CRASH, every: seconds(10), lasts: seconds(4) };

function ActivePlan({ onEnd }: { readonly onEnd: () => void }) {
  const gameDay = useView((state) => state.gameDay);
  if (gameDay === undefined) return <p className="note">Random faults are off.</p>;
  const { plan, struck } = gameDay;
  return (
    <div className="row wrap apart" role="status">
      <p>
        {capitalize(describeRandomFault(plan.fault))} every {describeDuration(plan.every)}, for{" "}
        {describeDuration(plan.lasts)}: {plural(struck, "fault")} so far.
      </p>
      <Button onClick={onEnd}>Stop random faults</Button>
    </div>
  );
}

/** Configures a fault that hits a random replica at regular intervals until the user stops it. */
export function RandomFaultsDialog() {
  const services = useServices();
  const close = useCloseDialog();
  const activePlan = useView((state) => state.gameDay?.plan);
  const [plan, setPlan] = useState<RandomFaultPlan>(activePlan ?? DEFAULT_PLAN);
  const [problem, setProblem] = useState<string>();
  const give = async (next: RandomFaultPlan | undefined) => {
    const wrong = await submitFormCommand(services, { kind: "setGameDay", plan: next });
    setProblem(wrong);
    if (wrong === undefined) close();
  };
  const change = (part: Partial<RandomFaultPlan>) => setPlan((before) => ({ ...before, ...part }));
  return (
    <DialogFrame
      title="Random faults"
      description="A fault hits a random running replica at regular intervals of simulated time, starting now. The same seed picks the same replicas."
    >
      <ActivePlan onEnd={() => void give(undefined)} />
      <SelectField
        label="Fault"
        value={plan.fault.kind}
        choices={choices}
        onChoose={(kind) => change({ fault: createFault(kind) })}
      />
      <NumberField
        range={{ label: "Every", ...inSeconds(LIMITS.gameDayEvery) }}
        value={toSeconds(plan.every)}
        onValue={(every) => change({ every: seconds(every) })}
      />
      <NumberField
        range={{ label: "Duration", ...inSeconds(LIMITS.gameDayLasts) }}
        value={toSeconds(plan.lasts)}
        onValue={(lasts) => change({ lasts: seconds(lasts) })}
      />
      {problem === undefined ? null : <FieldError>{problem}</FieldError>}
      <div className="line wrap last">
        <Button onClick={close}>Cancel</Button>
        <Button kind="main" onClick={() => void give(plan)}>
          {activePlan === undefined ? "Start" : "Restart"}
        </Button>
      </div>
    </DialogFrame>
  );
}
