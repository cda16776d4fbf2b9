import { useState } from "react";
import { nameOf, type ReplicaId } from "../../../base/ids.ts";
import { millis, toMillis } from "../../../base/units.ts";
import type { Command } from "../../../model/protocol/commands.ts";
import { inMillis, LIMITS } from "../../../model/protocol/limits.ts";
import { giveCommand } from "../../page/giveCommand.ts";
import { kindWordsOf } from "../../store/kindWords.ts";
import type { ReplicaSummary } from "../../store/viewStore.ts";
import { useServices, useView } from "../appContext.ts";
import { Button } from "../controls/Button.tsx";
import { DialogFrame } from "../controls/DialogFrame.tsx";
import { NumberField } from "../controls/NumberField.tsx";
import { pressable } from "../controls/pressable.ts";
import { SwitchField } from "../controls/SwitchField.tsx";
import { orderFromForm } from "../panels/settings/NumberSettingField.tsx";

/** Virtual milliseconds between a lying disk's confirmation and the real write, until a person changes them. */
const LATE = 1_000;

interface PartProps {
  readonly replica: ReplicaSummary;
}

function Work({ replica: { replicaId, alive, conditions } }: PartProps) {
  const services = useServices();
  const { refusing } = useView(kindWordsOf);
  const [pause, setPause] = useState(2_000);
  const { paused, slowFactor, refusesWrites } = conditions;
  const give = (command: Command) => orderFromForm(services, command);
  return (
    <section className="part rows" aria-label="Work">
      <NumberField
        range={{ label: "Times as slow", unit: "×", ...LIMITS.slowFactor }}
        value={slowFactor}
        onValue={(factor) => give({ kind: "slow", replicaId, factor })}
      />
      <NumberField range={{ label: "Length of a pause", ...inMillis(LIMITS.pause) }} value={pause} onValue={setPause} />
      <div className="buttons">
        <Button
          {...pressable(
            alive && !paused,
            () => void giveCommand(services, { kind: "pause", replicaId, lasts: millis(pause) }),
          )}
        >
          Pause for that long
        </Button>
        <Button {...pressable(alive && paused, () => void giveCommand(services, { kind: "resume", replicaId }))}>
          Resume
        </Button>
      </div>
      <SwitchField
        label={refusing.state}
        note={`It still ${refusing.stillDoes}, and nobody notices.`}
        on={refusesWrites}
        onChange={(on) => void giveCommand(services, { kind: on ? "refuseWrites" : "acceptWrites", replicaId })}
      />
    </section>
  );
}

function ClockPart({ replica: { replicaId, conditions } }: PartProps) {
  const services = useServices();
  const { clockOffset: offset, clockDrift: drift } = conditions;
  const farthest = toMillis(LIMITS.clockError.max);
  const { min, max } = LIMITS.clockDrift;
  return (
    <section className="part rows" aria-label="Clock">
      <NumberField
        range={{ label: "Clock ahead, below 0 behind", unit: "ms", min: -farthest, max: farthest }}
        value={toMillis(offset)}
        onValue={(ahead) => orderFromForm(services, { kind: "clock", replicaId, offset: millis(ahead), drift })}
      />
      <NumberField
        range={{ label: "Clock fast, below 0 slow", unit: "%", min: min * 100, max: max * 100 }}
        value={Number((drift * 100).toFixed(4))}
        onValue={(fast) => orderFromForm(services, { kind: "clock", replicaId, offset, drift: fast / 100 })}
      />
    </section>
  );
}

function DiskPart({ replica: { replicaId, conditions, disk } }: PartProps) {
  const services = useServices();
  const [late, setLate] = useState(LATE);
  const give = (syncTime: number, lies: boolean) =>
    orderFromForm(services, { kind: "disk", replicaId, syncTime: millis(syncTime), lies });
  return (
    <section className="part rows" aria-label="Disk">
      {disk.lies ? (
        <NumberField
          // A lying disk takes 0 to mean its usual time.
          range={{ label: "Really synced only after", ...inMillis(LIMITS.syncTime), min: 1 }}
          value={late}
          onValue={(time) => {
            setLate(time);
            return give(time, true);
          }}
        />
      ) : (
        <NumberField
          range={{ label: "More time to sync", ...inMillis(LIMITS.syncTime) }}
          value={toMillis(conditions.extraDiskSync)}
          onValue={(time) => give(time, false)}
        />
      )}
      <SwitchField
        label="Lying disk"
        note="It says “synced” at once; what it has not written yet is lost in a crash."
        on={disk.lies}
        onChange={(on) => void give(on ? late : 0, on)}
      />
    </section>
  );
}

/** The dialog for the faults of one replica's machine: speed, pause, clock and disk. */
export function MachineDialog({ replicaId }: { readonly replicaId: ReplicaId }) {
  const replica = useView((state) => state.replicas.find((summary) => summary.replicaId === replicaId));
  if (replica === undefined) return null;
  return (
    <DialogFrame
      title={`The machine of ${nameOf(replicaId)}`}
      description="What only this replica suffers from. Everything applies at once, and a crash mends none of it but a pause."
    >
      <Work replica={replica} />
      <ClockPart replica={replica} />
      <DiskPart replica={replica} />
    </DialogFrame>
  );
}
