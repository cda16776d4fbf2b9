import { useState } from "react";
import type { ReplicaId } from "../../../../base/ids.ts";
import { type Micros, millis, toMillis } from "../../../../base/units.ts";
import type { Command } from "../../../../model/protocol/commands.ts";
import { inMillis, LIMITS } from "../../../../model/protocol/config/limits.ts";
import { submitConfigChange } from "../../../controllers/config/changeConfig.ts";
import { dispatchCommand } from "../../../controllers/dispatchCommand.ts";
import { displayName } from "../../../names/shownNames.ts";
import { selectClusterKindText } from "../../../store/clusterKindText.ts";
import type { ReplicaSummary } from "../../../store/runState.ts";
import { ariaButtonProps } from "../../shared/controls/ariaButtonProps.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { DialogFrame } from "../../shared/controls/DialogFrame.tsx";
import { NumberField } from "../../shared/controls/NumberField.tsx";
import { SwitchField } from "../../shared/controls/SwitchField.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { submitFormCommand } from "../panels/settings/NumberSettingField.tsx";

/** Simulated time between a lying disk's confirmation and the actual write. */
const DEFAULT_LYING_SYNC_MS = 1_000;

interface PartProps {
  readonly replica: ReplicaSummary;
}

function ProcessFaults({ replica: { replicaId, alive, conditions } }: PartProps) {
  const services = useServices();
  const { refusal } = useViewState(selectClusterKindText);
  const [pause, setPause] = useState(2_000);
  const { paused, slowFactor, refusesWrites } = conditions;
  const submit = (command: Command) => submitFormCommand(services, command);
  return (
    <section className="divided stack" aria-label="Process">
      <NumberField
        range={{ label: "Slowdown", unit: "×", ...LIMITS.slowFactor }}
        value={slowFactor}
        onValue={(factor) => submit({ kind: "slow", replicaId, factor })}
      />
      <NumberField range={{ label: "Pause duration", ...inMillis(LIMITS.pause) }} value={pause} onValue={setPause} />
      <div className="buttons">
        <Button
          {...ariaButtonProps(
            alive && !paused,
            () => void dispatchCommand(services, { kind: "pause", replicaId, lasts: millis(pause) }),
          )}
        >
          Pause
        </Button>
        <Button
          {...ariaButtonProps(alive && paused, () => void dispatchCommand(services, { kind: "resume", replicaId }))}
        >
          Resume
        </Button>
      </div>
      <SwitchField
        label={refusal.state}
        note={`It still ${refusal.stillDoes}, so it looks healthy.`}
        isOn={refusesWrites}
        onChange={(isOn) => void dispatchCommand(services, { kind: isOn ? "refuseWrites" : "acceptWrites", replicaId })}
      />
    </section>
  );
}

function ClockFaults({ replica: { replicaId, conditions } }: PartProps) {
  const services = useServices();
  const { clockOffset: offset, clockDrift: drift } = conditions;
  // The command sets both values, and the other one may have a change that is still waiting.
  const submit = (change: { readonly offset: Micros } | { readonly drift: number }): Promise<string | undefined> =>
    submitConfigChange(services, () => {
      const now = services.store.getState().replicas.find((replica) => replica.replicaId === replicaId)?.conditions;
      return now && { kind: "clock", replicaId, offset: now.clockOffset, drift: now.clockDrift, ...change };
    });
  const farthest = toMillis(LIMITS.clockError.max);
  const { min, max } = LIMITS.clockDrift;
  return (
    <section className="divided stack" aria-label="Clock">
      <NumberField
        range={{ label: "Clock offset (negative is behind)", unit: "ms", min: -farthest, max: farthest }}
        value={toMillis(offset)}
        onValue={(offsetMs) => submit({ offset: millis(offsetMs) })}
      />
      <NumberField
        range={{ label: "Clock drift (negative is slow)", unit: "%", min: min * 100, max: max * 100 }}
        value={Number((drift * 100).toFixed(4))}
        onValue={(fast) => submit({ drift: fast / 100 })}
      />
    </section>
  );
}

function DiskFaults({ replica: { replicaId, conditions, disk } }: PartProps) {
  const services = useServices();
  const [lyingSyncMs, setLyingSyncMs] = useState(DEFAULT_LYING_SYNC_MS);
  const submit = (syncTime: number, lies: boolean) =>
    submitFormCommand(services, { kind: "disk", replicaId, syncTime: millis(syncTime), lies });
  return (
    <section className="divided stack" aria-label="Disk">
      {disk.isLying ? (
        <NumberField
          // The minimum is 1, because a lying disk treats 0 as "use the default".
          range={{ label: "Actual sync delay", ...inMillis(LIMITS.syncTime), min: 1 }}
          value={lyingSyncMs}
          onValue={(time) => {
            setLyingSyncMs(time);
            return submit(time, true);
          }}
        />
      ) : (
        <NumberField
          range={{ label: "Extra sync time", ...inMillis(LIMITS.syncTime) }}
          value={toMillis(conditions.extraDiskSync)}
          onValue={(time) => submit(time, false)}
        />
      )}
      <SwitchField
        label="Unsafe sync"
        note="The disk confirms a sync before writing the data, so a crash can lose it."
        isOn={disk.isLying}
        onChange={(isOn) => void submit(isOn ? lyingSyncMs : 0, isOn)}
      />
    </section>
  );
}

/** The dialog for the faults of one replica's machine: speed, pause, clock and disk. */
export function MachineFaultsDialog({ replicaId }: { readonly replicaId: ReplicaId }) {
  const replica = useViewState((state) => state.replicas.find((summary) => summary.replicaId === replicaId));
  const isSharded = useViewState(({ sharded }) => sharded !== undefined);
  if (replica === undefined) return null;
  return (
    <DialogFrame
      title={`Faults of ${displayName(replicaId)}`}
      description={`These faults affect ${isSharded ? "this replica’s machine" : "only this replica"} and apply immediately. All except a pause survive a restart.`}
    >
      <ProcessFaults replica={replica} />
      <ClockFaults replica={replica} />
      <DiskFaults replica={replica} />
    </DialogFrame>
  );
}
