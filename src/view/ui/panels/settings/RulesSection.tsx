import {
  type ClusterConfig,
  DEFAULT_RULES,
  kindOfCluster,
  type Rules,
  TUTORIAL_RULES,
} from "../../../../model/protocol/config.ts";
import { HAS_RULE } from "../../../../model/protocol/rules.ts";
import { giveCommand } from "../../../page/giveCommand.ts";
import { RULE_WORDS } from "../../../store/commandWords.ts";
import { useServices } from "../../appContext.ts";
import { Button } from "../../controls/Button.tsx";
import { Section } from "../../controls/Section.tsx";
import { SwitchField } from "../../controls/SwitchField.tsx";

export type RuleNotes = readonly (readonly [rule: keyof Rules, note: string])[];

/** The effect of switching each safety rule off, or of switching it on for the two that are off at first. */
const RULE_NOTES: RuleNotes = [
  ["logUpToDateCheck", "Off: a replica that slept for a week may lead, and what was committed is gone."],
  ["commitCurrentTermOnly", "Off: an entry of an older term may count as committed and be overwritten (figure 8)."],
  ["keepVoteForTerm", "Off: a replica may vote twice, and one term may get two leaders."],
  ["persistTermAndVote", "Off: a restart forgets the vote, and one term may get two leaders."],
  ["persistLog", "Off: a restart forgets everything but the snapshot."],
  ["logConsistencyCheck", "Off: entries land wherever they fit, and logs disagree."],
  ["rejectStaleTerms", "Off: a deposed leader still finds followers."],
  ["readConfirmation", "Off: a deposed leader answers linearizable reads from the past."],
  ["checksum", "Off: a damaged record is served after a restart."],
  ["preVote", "On: a replica that returns asks first, and does not depose a leader that works."],
  ["checkQuorum", "On: a leader that hears no majority steps down."],
];

/** A switch for each rule in `notes`. */
export function RuleSwitches({ notes, rules }: { readonly notes: RuleNotes; readonly rules: Rules }) {
  const services = useServices();
  return notes.map(([rule, note]) => (
    <SwitchField
      key={rule}
      label={RULE_WORDS[rule]}
      note={note}
      on={rules[rule]}
      onChange={(on) => void giveCommand(services, { kind: "setRule", rule, on })}
    />
  ));
}

/** A switch for each safety rule of the cluster. One button sets the elections that most tutorials describe. */
export function RulesSection({ cluster }: { readonly cluster: ClusterConfig }) {
  const services = useServices();
  const { rules } = cluster;
  const notes = RULE_NOTES.filter(([rule]) => HAS_RULE[kindOfCluster(cluster)](rule));
  const tutorial = async () => {
    for (const [rule] of RULE_NOTES) {
      if (DEFAULT_RULES[rule] && !TUTORIAL_RULES[rule] && rules[rule])
        await giveCommand(services, { kind: "setRule", rule, on: false });
    }
  };
  return (
    <Section title="Safety rules">
      <p className="note">Turning one off withdraws what it promised, for the rest of the run.</p>
      <RuleSwitches notes={notes} rules={rules} />
      {notes.length < RULE_NOTES.length ? null : (
        <Button onClick={() => void tutorial()}>Elections as in a tutorial</Button>
      )}
    </Section>
  );
}
