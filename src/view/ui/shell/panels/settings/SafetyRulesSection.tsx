/** Switches for Raft's safety rules, so that the user can see what breaks without each one. */

import type { ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import { plural } from "../../../../../base/formatText.ts";
import { featureOfRule } from "../../../../../model/protocol/config/commandFeatures.ts";
import type { ClusterConfig, Rules } from "../../../../../model/protocol/config/config.ts";
import { DEFAULT_RULES, TUTORIAL_RULES } from "../../../../../model/protocol/config/defaults.ts";
import { labelRule } from "../../../../../model/protocol/config/ruleLabels.ts";
import { dispatchCommand } from "../../../../controllers/dispatchCommand.ts";
import { intention } from "../../../../controllers/intentions/intention.ts";
import { selectHasController } from "../../../../store/clusterKind.ts";
import { selectSupports } from "../../../../store/featureSupport.ts";
import { isPuzzleOpen } from "../../../../store/lessons/puzzle.ts";
import { Button } from "../../../shared/controls/Button.tsx";
import { SwitchField } from "../../../shared/controls/SwitchField.tsx";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { replayWithSetting } from "./replayWithSetting.ts";
import { SettingsSection } from "./SettingsSection.tsx";

export type RuleNotes = readonly (readonly [rule: keyof Rules, note: string])[];

/** The effect of toggling each rule. */
export const RULE_NOTES: RuleNotes = [
  ["logUpToDateCheck", "Off: a stale replica can become leader, and committed entries are lost."],
  [
    "commitCurrentTermOnly",
    "Off: an entry from an older term can be committed and then overwritten (Raft’s Figure 8).",
  ],
  ["keepVoteForTerm", "Off: a replica can vote twice, so one term can have two leaders."],
  ["persistTermAndVote", "Off: a replica forgets its vote on restart, so one term can have two leaders."],
  ["persistLog", "Off: a replica forgets everything except its snapshot on restart."],
  ["logConsistencyCheck", "Off: followers append entries without a consistency check, so logs diverge."],
  ["rejectStaleTerms", "Off: followers still accept entries from a deposed leader."],
  ["readConfirmation", "Off: a deposed leader serves stale data to linearizable reads."],
  ["checksum", "Off: a corrupt record is served after a restart."],
  ["preVote", "On: a returning replica checks that it could win first, so it cannot disrupt a healthy leader."],
  ["checkQuorum", "On: a leader steps down if it cannot reach a majority."],
];

/** The label and note of a rule's switch. With a controller, a replica has no vote to persist. */
export function describeRule(
  rule: keyof Rules,
  note: string,
  isAppointed: boolean,
): { readonly label: string; readonly note: string } {
  const label = labelRule(rule, isAppointed);
  if (!isAppointed || rule !== "persistTermAndVote") return { label, note };
  return { label, note: "Off: a replica forgets its term on restart, so it can follow a deposed leader." };
}

/** Counts the rules in `notes` that were turned off, or else the optional ones that are on. */
export function summarizeRuleChanges(notes: RuleNotes, rules: Rules): string | undefined {
  const changedRules = notes.filter(([rule]) => rules[rule] !== DEFAULT_RULES[rule]);
  const disabledRules = changedRules.filter(([rule]) => !rules[rule]);
  if (disabledRules.length > 0) return `${plural(disabledRules.length, "rule")} off`;
  return changedRules.length === 0 ? undefined : plural(changedRules.length, "extra rule");
}

export function RuleSwitches({ notes, rules }: { readonly notes: RuleNotes; readonly rules: Rules }) {
  const services = useServices();
  const isAppointed = useViewState(selectHasController);
  return notes.map(([rule, note]) => (
    <SwitchField
      key={rule}
      {...describeRule(rule, note, isAppointed)}
      isOn={rules[rule]}
      onChange={(on) => void dispatchCommand(services, { kind: "setRule", rule, on })}
    />
  ));
}

/** A new leader sends its no-op together with any older entries, which hides what the commit rule is for. */
function SingleEntrySwitch({ cluster }: { readonly cluster: ClusterConfig }): ReactNode {
  const services = useServices();
  const isAvailable = useViewState((state) => !isPuzzleOpen(state));
  const change = (isOn: boolean): Promise<void> =>
    isOn
      ? replayWithSetting(services, { entriesPerMessage: 1 }, "one entry per message")
      : replayWithSetting(services, { entriesPerMessage: undefined }, "batches of entries");
  return isAvailable ? (
    <SwitchField
      label="one entry per message"
      note="On: an old entry travels without the new leader’s no-op, as Figure 8 needs. Changing this replays the run."
      isOn={cluster.entriesPerMessage === 1}
      onChange={(isOn) => void change(isOn)}
    />
  ) : null;
}

const chooseTextbookRules = intention(async (turn) => {
  const rules = turn.store.getState().config?.cluster.rules;
  for (const [rule] of RULE_NOTES) {
    if (DEFAULT_RULES[rule] && !TUTORIAL_RULES[rule] && rules?.[rule])
      await dispatchCommand(turn, { kind: "setRule", rule, on: false });
  }
});

/** Includes a button that selects the simplified elections found in most tutorials. */
export function SafetyRulesSection({ cluster }: { readonly cluster: ClusterConfig }) {
  const services = useServices();
  const { rules } = cluster;
  const notes = useViewState(
    useShallow((state) => RULE_NOTES.filter(([rule]) => selectSupports(state, featureOfRule(rule)))),
  );
  return (
    <SettingsSection title="Safety rules" summary={summarizeRuleChanges(notes, rules) ?? "standard"}>
      <p className="note">Turning a rule off voids its guarantee for the rest of the run.</p>
      <RuleSwitches notes={notes} rules={rules} />
      {notes.length < RULE_NOTES.length ? null : <SingleEntrySwitch cluster={cluster} />}
      {notes.length < RULE_NOTES.length ? null : (
        <Button onClick={() => void chooseTextbookRules(services)}>Textbook elections</Button>
      )}
    </SettingsSection>
  );
}
