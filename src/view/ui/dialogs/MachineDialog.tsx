import { useState } from "react";
import { nameOf, type ReplicaId } from "../../../base/ids.ts";
import { millis, toMillis } from "../../../base/units.ts";
import type { Command } from "../../../model/protocol/commands.ts";
import { YEAR } from "../../../model/protocol/config.ts";
import { giveCommand } from "../../page/giveCommand.ts";
import { kindWordsOf } from "../../store/kindWords.ts";
import type { ReplicaSummary } from "../../store/viewStore.ts";
import { useServices, useView } from "../appContext.ts";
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
        range={{ label: "Times as slow", unit: "×", min: 1, max: 1_000 }}
        value={slowFactor}
        onValue={(factor) => give({ kind: "slow", replicaId, factor })}
      />
      <NumberField
        range={{ label: "Length of a pause", unit: "ms", min: 1, max: toMillis(YEAR) }}
        value={pause}
        onValue={setPause}
      />
      <div className="buttons">
        <button
          type="button"
          className="button"
          {...pressable(
            alive && !paused,
            () => void giveCommand(services, { kind: "pause", replicaId, lasts: millis(pause) }),
          )}
        >
          Pause for that long
        </button>
        <button
          type="button"
          className="button"
          {...pressable(alive && paused, () => void giveCommand(services, { kind: "resume", replicaId }))}
        >
          Resume
        </button>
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
  return (
    <section className="part rows" aria-label="Clock">
      <NumberField
        range={{ label: "Clock ahead, below 0 behind", unit: "ms", min: -toMillis(YEAR), max: toMillis(YEAR) }}
        value={toMillis(offset)}
        onValue={(ahead) => orderFromForm(services, { kind: "clock", replicaId, offset: millis(ahead), drift })}
      />
      <NumberField
        range={{ label: "Clock fast, below 0 slow", unit: "%", min: -50, max: 100 }}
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
          range={{ label: "Really synced only after", unit: "ms", min: 1, max: 600_000 }}
          value={late}
          onValue={(time) => {
            setLate(time);
            return give(time, true);
          }}
        />
      ) : (
        <NumberField
          range={{ label: "More time to sync", unit: "ms", min: 0, max: 10_000 }}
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
export function MachineDialog({ replicaId, onClose }: { readonly replicaId: ReplicaId; readonly onClose: () => void }) {
  const replica = useView((state) => state.replicas.find((summary) => summary.replicaId === replicaId));
  if (replica === undefined) return null;
  return (
    <DialogFrame
      title={`The machine of ${nameOf(replicaId)}`}
      description="What only this replica suffers from. Everything applies at once, and a crash mends none of it but a pause."
      onClose={onClose}
    >
      <Work replica={replica} />
      <ClockPart replica={replica} />
      <DiskPart replica={replica} />
    </DialogFrame>
  );
}
