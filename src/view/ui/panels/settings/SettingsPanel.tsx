import { micros } from "../../../../base/units.ts";
import { type ClusterKind, kindOfCluster, type RunConfig } from "../../../../model/protocol/config.ts";
import { longestLatency } from "../../../../model/protocol/latency.ts";
import { timingWarnings } from "../../../../model/protocol/timeouts.ts";
import { duration, plural } from "../../../store/format.ts";
import { isPuzzled } from "../../../store/puzzle.ts";
import { useView } from "../../appContext.ts";
import { FieldProblem } from "../../controls/Field.tsx";
import { Section } from "../../controls/Section.tsx";
import { EmbeddingSection } from "./EmbeddingSection.tsx";
import { IndexSection } from "./IndexSection.tsx";
import { LeaderlessSection } from "./LeaderlessSection.tsx";
import { LinkSection } from "./LinkSection.tsx";
import { MemberSection } from "./MemberSection.tsx";
import { NumberSettingField } from "./NumberSettingField.tsx";
import { QualityFields } from "./QualityFields.tsx";
import { NETWORK_SCOPE } from "./quality.ts";
import { ReadSection } from "./ReadSection.tsx";
import { RegionSection } from "./RegionSection.tsx";
import { RulesSection } from "./RulesSection.tsx";
import { RunSection } from "./RunSection.tsx";
import { COST_SETTINGS, type NumberSetting, RATE_SETTINGS, TIMING_SETTINGS } from "./settings.ts";

interface NumbersProps {
  readonly settings: readonly NumberSetting[];
  readonly config: RunConfig;
}

function Numbers({ settings, config }: NumbersProps) {
  return settings.map((setting) => <NumberSettingField key={setting.label} setting={setting} config={config} />);
}

function ElectionSection({ config }: { readonly config: RunConfig }) {
  return (
    <Section title="Elections">
      <Numbers settings={TIMING_SETTINGS} config={config} />
      {timingWarnings(config).map((warning) => (
        <FieldProblem key={warning}>{warning}</FieldProblem>
      ))}
    </Section>
  );
}

function OwnLinksNote({ config }: { readonly config: RunConfig }) {
  const own = config.network.overrides.map(({ quality }) => longestLatency(quality.latency));
  if (own.length === 0) return null;
  const [least, most] = [Math.min(...own), Math.max(...own)].map((most) => duration(micros(most)));
  const range = least === most ? least : `${least} to ${most}`;
  return (
    <p className="note">
      These are not the numbers of all links: {plural(own.length, "direction has its own", "directions have their own")}
      ,{`, which take at most ${range} one way.`} They stand under “One link”.
    </p>
  );
}

/** The sections that differ by the kind of cluster. Without a leader, nobody chooses which replica answers a read. */
const OWN_SECTIONS = {
  led: { Replication: ElectionSection, Reads: ReadSection },
  leaderless: { Replication: LeaderlessSection, Reads: undefined },
} satisfies Readonly<Record<ClusterKind, unknown>>;

/**
 * All settings. They take effect immediately, except for those that start a new run. A puzzle refuses another run and
 * other rates, so it leaves those sections out.
 */
export default function SettingsPanel() {
  const config = useView((state) => state.config);
  const isPuzzle = useView(isPuzzled);
  if (config === undefined) return <p className="rows quiet starts pad-y-2">The settings come with the run.</p>;
  const Own = OWN_SECTIONS[kindOfCluster(config.cluster)];
  const reads = Own.Reads === undefined ? null : <Own.Reads config={config} />;
  return (
    <div className="rows gap-4 one-column">
      {isPuzzle ? reads : <RunSection config={config} />}
      <RegionSection cluster={config.cluster} />
      <Section title="Network, one way">
        <QualityFields scope={NETWORK_SCOPE} config={config} />
        <OwnLinksNote config={config} />
      </Section>
      <LinkSection config={config} />
      <Own.Replication config={config} />
      {isPuzzle ? null : (
        <Section title="Clients, all together">
          <Numbers settings={RATE_SETTINGS} config={config} />
        </Section>
      )}
      <Section title="Work and disks, every replica">
        <Numbers settings={COST_SETTINGS} config={config} />
        <p className="note">
          One message, and each entry in it, costs so much work; a replica does one thing at a time. A promise waits for
          the disk. What only one replica suffers from is in its menu on the stage.
        </p>
      </Section>
      {isPuzzle ? null : reads}
      <IndexSection config={config} />
      <EmbeddingSection config={config} />
      <MemberSection cluster={config.cluster} />
      <RulesSection cluster={config.cluster} />
    </div>
  );
}
