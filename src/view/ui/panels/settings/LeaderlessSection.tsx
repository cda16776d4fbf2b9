/** Settings that keep replicas equal in a cluster without a leader, each with its advantage and its cost. */
import { seconds, toSeconds } from "../../../../base/units.ts";
import type { ClusterConfig, RunConfig } from "../../../../model/protocol/config.ts";
import { leaderlessOf } from "../../../../model/protocol/inForce.ts";
import type { ConflictRule, LeaderlessConfig, ReadRepair } from "../../../../model/protocol/leaderless.ts";
import { inSeconds, LIMITS } from "../../../../model/protocol/limits.ts";
import { changeConfig } from "../../../page/giveCommand.ts";
import { CONFLICT_WORDS } from "../../../store/leaderlessWords.ts";
import { useServices, useView } from "../../appContext.ts";
import { Button } from "../../controls/Button.tsx";
import { Section } from "../../controls/Section.tsx";
import { SelectField } from "../../controls/SelectField.tsx";
import { SwitchField } from "../../controls/SwitchField.tsx";
import { DatabasesButton } from "./DatabasesButton.tsx";
import { NumberSettingField } from "./NumberSettingField.tsx";
import type { NumberSetting } from "./settings.ts";

const rules: readonly ConflictRule[] = ["lastWrite", "siblings", "newestModel", "mean"];

const RULE_COSTS: Readonly<Record<ConflictRule, string>> = {
  lastWrite: "Simple and quick; the other write is gone, though its client was told that it is safe.",
  siblings: "Nothing is lost; whoever reads gets both, and has to choose.",
  newestModel: "Searches stay within one model; a later change of the text may give way to an older one.",
  mean: "Searches find it near both; the vector is one that nobody wrote.",
};

const repairs: readonly { readonly value: ReadRepair; readonly label: string; readonly note: string }[] = [
  { value: "off", label: "off", note: "Reads send nothing besides; what is outdated stays so until replicas compare." },
  {
    value: "background",
    label: "behind the client’s back",
    note: "Who answered something older gets the newest, and nobody waits; reads can still go backwards.",
  },
  {
    value: "blocking",
    label: "before the client hears",
    note: "Reads of single items never go backwards; one that finds a difference takes a round more.",
  },
];

interface LeaderlessSwitch {
  readonly name: "askBeforeWriting" | "hintedHandoff" | "antiEntropy" | "confirmNeighbours";
  readonly label: string;
  readonly note: string;
}

const SWITCHES: readonly LeaderlessSwitch[] = [
  {
    name: "askBeforeWriting",
    label: "Ask before writing",
    note: "A write gets a stamp above what R replicas hold, so no clock matters; it takes a round more.",
  },
  {
    name: "hintedHandoff",
    label: "Keep writes for silent replicas",
    note: "A replica that returns gets them at once; until then they take room on another disk, and count for nobody’s W.",
  },
  {
    name: "antiEntropy",
    label: "Replicas compare what they hold",
    note: "Whatever else failed, they become equal; that takes messages even while nothing differs.",
  },
  {
    name: "confirmNeighbours",
    label: "Confirm search results",
    note: "R replicas say which version they hold of each item found: no deleted or outdated ones; it takes a round more.",
  },
];

function numberSetting(name: "antiEntropyInterval" | "tombstoneGrace", label: string): NumberSetting {
  return {
    label,
    ...inSeconds(LIMITS[name]),
    read: ({ cluster }) => toSeconds(leaderlessOf(cluster)[name]),
    change: ({ cluster }, value) => ({
      kind: "setLeaderless",
      settings: { ...leaderlessOf(cluster), [name]: seconds(value) },
    }),
  };
}

const INTERVAL = numberSetting("antiEntropyInterval", "Compare every");
const GRACE = numberSetting("tombstoneGrace", "Remember deletes for");

/** True when quorums within a region are possible: every replica has a region, and each region has at least two. */
function hasRegionQuorums({ regions, replicaCount }: ClusterConfig): boolean {
  const placed = regions.reduce((sum, { replicas }) => sum + replicas.length, 0);
  return regions.length > 1 && placed === replicaCount && regions.every(({ replicas }) => replicas.length >= 2);
}

export function LeaderlessSection({ config }: { readonly config: RunConfig }) {
  const services = useServices();
  const showPicture = useView((state) => state.showPicture);
  const { cluster } = config;
  const settings = leaderlessOf(cluster);
  const set = (part: Partial<LeaderlessConfig>) =>
    void changeConfig(services, ({ cluster: newest }) => ({
      kind: "setLeaderless",
      settings: { ...leaderlessOf(newest), ...part },
    }));
  const isRegional = settings.quorumOf === "region";
  return (
    <Section title="Without a leader">
      <SelectField
        label="Of two writes that did not know each other"
        value={settings.conflictRule}
        choices={rules.map((value) => ({ value, label: CONFLICT_WORDS[value] }))}
        onChoose={(conflictRule) => set({ conflictRule })}
      />
      <p className="note">{RULE_COSTS[settings.conflictRule]}</p>
      <Button onClick={() => showPicture("rules")}>Which version stays …</Button>
      <SelectField
        label="Reads repair"
        value={settings.readRepair}
        choices={repairs}
        onChoose={(readRepair) => set({ readRepair })}
      />
      <p className="note">{repairs.find(({ value }) => value === settings.readRepair)?.note}</p>
      {SWITCHES.map(({ name, label, note }) => (
        <SwitchField key={name} label={label} note={note} on={settings[name]} onChange={(on) => set({ [name]: on })} />
      ))}
      {settings.antiEntropy ? <NumberSettingField setting={INTERVAL} config={config} /> : null}
      <NumberSettingField setting={GRACE} config={config} />
      <p className="note">A replica that is away for longer than that can bring a deleted item back.</p>
      {hasRegionQuorums(cluster) || isRegional ? (
        <SwitchField
          label="Count only the own region"
          note="W and R are had without a message to another region; a read elsewhere may miss the write."
          on={isRegional}
          onChange={(on) => set({ quorumOf: on ? "region" : "all" })}
        />
      ) : null}
      <DatabasesButton />
    </Section>
  );
}
