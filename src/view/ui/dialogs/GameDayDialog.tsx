import { useState } from "react";
import { seconds, toSeconds } from "../../../base/units.ts";
import { withCapital } from "../../../base/wording.ts";
import type { GameDay, GameDayFault } from "../../../model/protocol/commands.ts";
import { inSeconds, LIMITS } from "../../../model/protocol/limits.ts";
import { gameDayFaultWords } from "../../store/commandWords.ts";
import { duration, plural } from "../../store/format.ts";
import { useCloseDialog, useServices, useView } from "../appContext.ts";
import { Button } from "../controls/Button.tsx";
import { DialogFrame } from "../controls/DialogFrame.tsx";
import { FieldProblem } from "../controls/Field.tsx";
import { NumberField } from "../controls/NumberField.tsx";
import { SelectField } from "../controls/SelectField.tsx";
import { orderFromForm } from "../panels/settings/NumberSettingField.tsx";

type FaultKind = GameDayFault["kind"];

const SLOW_FACTOR = 10;

const kinds: readonly FaultKind[] = ["crash", "pause", "slow", "isolate", "refuseWrites"];

const CRASH = { kind: "crash", silent: false } as const;

function faultOf(kind: FaultKind): GameDayFault {
  if (kind === "crash") return CRASH;
  return kind === "slow" ? { kind, factor: SLOW_FACTOR } : { kind };
}

const choices = kinds.map((value) => ({ value, label: withCapital(gameDayFaultWords(faultOf(value))) }));

/** The first suggestion: a crash every ten seconds for four seconds. Three replicas can elect a leader in between. */
const USUAL: GameDay = { fault: CRASH, every: seconds(10), lasts: seconds(4) };

function GoingOn({ onEnd }: { readonly onEnd: () => void }) {
  const gameDay = useView((state) => state.gameDay);
  if (gameDay === undefined) return <p className="note">No game day goes on.</p>;
  const { plan, struck } = gameDay;
  return (
    <div className="row wrap apart" role="status">
      <p>
        {withCapital(gameDayFaultWords(plan.fault))} every {duration(plan.every)}, for {duration(plan.lasts)}:{" "}
        {plural(struck, "fault")} so far.
      </p>
      <Button onClick={onEnd}>End the game day</Button>
    </div>
  );
}

/** The dialog for a game day, which repeats a fault regularly until a person ends it. */
export function GameDayDialog() {
  const services = useServices();
  const close = useCloseDialog();
  const inForce = useView((state) => state.gameDay?.plan);
  const [plan, setPlan] = useState<GameDay>(inForce ?? USUAL);
  const [problem, setProblem] = useState<string>();
  const give = async (next: GameDay | undefined) => {
    const wrong = await orderFromForm(services, { kind: "setGameDay", plan: next });
    setProblem(wrong);
    if (wrong === undefined) close();
  };
  const change = (part: Partial<GameDay>) => setPlan((before) => ({ ...before, ...part }));
  return (
    <DialogFrame
      title="Game day"
      description="The same fault again and again, each time for a running replica that the run's own dice choose: the same seed strikes the same ones. Times are virtual; the first fault comes at once."
    >
      <GoingOn onEnd={() => void give(undefined)} />
      <SelectField
        label="What happens"
        value={plan.fault.kind}
        choices={choices}
        onChoose={(kind) => change({ fault: faultOf(kind) })}
      />
      <NumberField
        range={{ label: "Every", ...inSeconds(LIMITS.gameDayEvery) }}
        value={toSeconds(plan.every)}
        onValue={(every) => change({ every: seconds(every) })}
      />
      <NumberField
        range={{ label: "Mended after", ...inSeconds(LIMITS.gameDayLasts) }}
        value={toSeconds(plan.lasts)}
        onValue={(lasts) => change({ lasts: seconds(lasts) })}
      />
      {problem === undefined ? null : <FieldProblem>{problem}</FieldProblem>}
      <div className="line wrap last">
        <Button onClick={close}>Cancel</Button>
        <Button kind="main" onClick={() => void give(plan)}>
          {inForce === undefined ? "Start" : "Start anew"}
        </Button>
      </div>
    </DialogFrame>
  );
}
