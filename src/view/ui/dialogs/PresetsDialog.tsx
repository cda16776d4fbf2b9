/** Lists the databases that a run can start from, and says how far each preset can be trusted. */
import { DATABASES_WITHOUT_PRESET, PRESETS, type Preset, presetLabel } from "../../../data/databases/presets.ts";
import { findMatchingPreset } from "../../../data/scenarios/presetConfig.ts";
import { startPreset } from "../../controllers/startPreset.ts";
import { Button } from "../controls/Button.tsx";
import { DialogFrame } from "../controls/DialogFrame.tsx";
import { useCloseDialog, useServices, useView } from "../hooks/appContext.ts";

function PresetRow({ preset, isCurrent }: { readonly preset: Preset; readonly isCurrent: boolean }) {
  const services = useServices();
  const close = useCloseDialog();
  const { title, summary, differences } = preset;
  const start = () => {
    close();
    void startPreset(services, preset);
  };
  return (
    <li className="line-above pad-y-2" aria-current={isCurrent ? "true" : undefined}>
      <div className="row apart">
        <div className="grow narrow">
          <h3 className="medium bold">{title}</h3>
          <p className="note">
            {presetLabel(preset)}.{isCurrent ? " Your run has these settings." : ""}
          </p>
        </div>
        <Button aria-label={`Start from ${title}`} onClick={start}>
          Start
        </Button>
      </div>
      <p>{summary}</p>
      <details>
        <summary className="small pad-y-2">
          How the simulation differs<span className="only-read"> from {title}</span>
        </summary>
        <ul className="rows small pad-x-4">
          {differences.map((difference) => (
            <li key={difference}>{difference}</li>
          ))}
        </ul>
      </details>
    </li>
  );
}

export function PresetsDialog() {
  const config = useView((state) => state.config);
  const current = config && findMatchingPreset(config);
  return (
    <DialogFrame
      title="Start from a database"
      description="Start a new run that replicates and fails over like a real database. Undo restores the current run."
      wide
    >
      <ul>
        {PRESETS.map((preset) => (
          <PresetRow key={preset.name} preset={preset} isCurrent={preset === current} />
        ))}
        {DATABASES_WITHOUT_PRESET.map(({ title, reason }) => (
          <li key={title} className="line-above pad-y-2">
            <h3 className="medium bold">{title}</h3>
            <p>{reason}</p>
          </li>
        ))}
      </ul>
    </DialogFrame>
  );
}
