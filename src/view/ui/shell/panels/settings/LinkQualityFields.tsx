/** Fields for the latency distribution, loss and bandwidth of one link or the whole network. */

import { useEffect, useState } from "react";
import type { LinkQuality, RunConfig } from "../../../../../model/protocol/config/config.ts";
import type { LatencyModel } from "../../../../../model/protocol/network/latency.ts";
import { changeConfig } from "../../../../controllers/config/changeConfig.ts";
import { extraLatencyOfLink } from "../../../../store/network/linkLatency.ts";
import { Button } from "../../../shared/controls/Button.tsx";
import { Field } from "../../../shared/controls/Field.tsx";
import { SelectField } from "../../../shared/controls/SelectField.tsx";
import { SwitchField } from "../../../shared/controls/SwitchField.tsx";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import {
  convertLatencyModel,
  formatSamples,
  LATENCY_KINDS,
  parseSamples,
  summarizeLatencyModel,
} from "./latencyDistributions.ts";
import {
  DEFAULT_LATENCY_LENS,
  type LatencyLens,
  latencySettings,
  lossAndBandwidthSettings,
  messageClassLens,
  mixturePartLens,
  type QualityScope,
  weightSetting,
} from "./linkQualitySettings.ts";
import { NumberSettingField } from "./NumberSettingField.tsx";

interface QualityProps {
  readonly scope: QualityScope;
  readonly config: RunConfig;
}

interface LatencyProps extends QualityProps {
  readonly lens: LatencyLens;
  /** True for a part of a mixture, which cannot be a mixture itself. */
  readonly isMixturePart?: boolean;
}

/** Returns a function that changes the quality of a link or of the network. Problems appear in a notice. */
function useChangeQuality(scope: QualityScope) {
  const services = useServices();
  return (change: (quality: LinkQuality) => LinkQuality) =>
    void changeConfig(services, (newest) => scope.command(change(scope.read(newest))));
}

function LatencyFields({ scope, config, lens, isMixturePart = false }: LatencyProps) {
  const change = useChangeQuality(scope);
  const model = lens.get(scope.read(config));
  const extra = useViewState((state) => scope.endpoints && extraLatencyOfLink(state, ...scope.endpoints));
  const kinds = isMixturePart ? LATENCY_KINDS.filter(({ value }) => value !== "mixture") : LATENCY_KINDS;
  return (
    <>
      <SelectField
        label="Distribution"
        isInline
        value={model.kind}
        choices={kinds}
        onChoose={(kind) => change((quality) => lens.set(quality, convertLatencyModel(lens.get(quality), kind)))}
      />
      {latencySettings(scope, lens, config).map((setting) => (
        <NumberSettingField key={`${setting.label} ${model.kind}`} setting={setting} config={config} />
      ))}
      {model.kind === "samples" ? (
        <SamplesField model={model} onValues={(latency) => change((quality) => lens.set(quality, latency))} />
      ) : null}
      {model.kind === "mixture" ? <MixtureFields scope={scope} config={config} lens={lens} model={model} /> : null}
      {isMixturePart ? null : (
        <p className="note">{summarizeLatencyModel(model, config.network.minimumLatency, extra)}</p>
      )}
    </>
  );
}

interface SamplesProps {
  readonly model: Extract<LatencyModel, { kind: "samples" }>;
  readonly onValues: (latency: LatencyModel) => void;
}

/** The field for measured latencies. It applies on blur, because a half-typed number would also be valid. */
function SamplesField({ model, onValues }: SamplesProps) {
  const samplesText = formatSamples(model.values);
  const [text, setText] = useState(samplesText);
  const [problem, setProblem] = useState<string>();
  useEffect(() => setText(samplesText), [samplesText]);
  const apply = () => {
    const parsed = parseSamples(text);
    setProblem(parsed.ok ? undefined : parsed.message);
    if (parsed.ok && formatSamples(parsed.values) !== samplesText) onValues({ kind: "samples", values: parsed.values });
  };
  return (
    <Field label="Values in ms, all equally likely" problem={problem} isSetting>
      {(control) => (
        <textarea
          {...control}
          className="field-input"
          rows={3}
          value={text}
          onChange={({ target }) => setText(target.value)}
          onBlur={apply}
        />
      )}
    </Field>
  );
}

interface MixtureProps extends LatencyProps {
  readonly model: Extract<LatencyModel, { kind: "mixture" }>;
}

function MixtureFields({ scope, config, lens, model }: MixtureProps) {
  const change = useChangeQuality(scope);
  const { parts } = model;
  const changeParts = (update: (before: typeof parts) => typeof parts) =>
    change((quality) => {
      const newest = lens.get(quality);
      return newest.kind === "mixture" ? lens.set(quality, { kind: "mixture", parts: update(newest.parts) }) : quality;
    });
  return (
    <>
      {parts.map((part, index) => (
        <fieldset key={`${index} ${part.model.kind}`} className="frame stack pad-y-2 pad-x-3">
          <legend className="small strong">
            Component {index + 1} of {parts.length}
          </legend>
          <NumberSettingField setting={weightSetting(scope, lens, index)} config={config} />
          <LatencyFields scope={scope} config={config} lens={mixturePartLens(lens, index)} isMixturePart />
          {parts.length > 1 ? (
            <Button onClick={() => changeParts((newest) => newest.toSpliced(index, 1))}>
              Remove component {index + 1}
            </Button>
          ) : null}
        </fieldset>
      ))}
      <Button onClick={() => changeParts((newest) => [...newest, ...newest.slice(-1)])}>Add a component</Button>
    </>
  );
}

const classes = [
  { messageClass: "request", name: "Requests: entries, heartbeats, reads" },
  { messageClass: "reply", name: "Replies: acknowledgements, results" },
] as const;

function LatencyByClass({ scope, config }: QualityProps) {
  const change = useChangeQuality(scope);
  const quality = scope.read(config);
  const variesByClass = quality.latencyByClass !== undefined;
  const setByClass = (isOn: boolean) =>
    change(({ latencyByClass: _, ...rest }) =>
      isOn ? { ...rest, latencyByClass: { request: rest.latency, reply: rest.latency } } : rest,
    );
  return (
    <>
      {variesByClass ? (
        classes.map(({ messageClass, name }) => (
          <fieldset key={messageClass} className="frame stack pad-y-2 pad-x-3">
            <legend className="small strong">{name}</legend>
            <LatencyFields scope={scope} config={config} lens={messageClassLens(messageClass)} />
          </fieldset>
        ))
      ) : (
        <LatencyFields scope={scope} config={config} lens={DEFAULT_LATENCY_LENS} />
      )}
      <SwitchField label="Separate settings for replies" isOn={variesByClass} onChange={setByClass} />
    </>
  );
}

export function LinkQualityFields({ scope, config }: QualityProps) {
  return (
    <>
      <LatencyByClass scope={scope} config={config} />
      {lossAndBandwidthSettings(scope).map((setting) => (
        <NumberSettingField key={setting.label} setting={setting} config={config} />
      ))}
    </>
  );
}
