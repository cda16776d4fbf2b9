/** Settings for membership changes in a leader-based cluster without shards. */

import { useShallow } from "zustand/react/shallow";
import type { ClusterConfig } from "../../../../../model/protocol/config/config.ts";
import type { ConfigTakesEffect, MembershipChange } from "../../../../../model/protocol/membership/membership.ts";
import { changeConfig } from "../../../../controllers/config/changeConfig.ts";
import { dispatchCommand } from "../../../../controllers/dispatchCommand.ts";
import { displayName } from "../../../../names/shownNames.ts";
import { selectSupports } from "../../../../store/featureSupport.ts";
import { Button } from "../../../shared/controls/Button.tsx";
import { SelectField } from "../../../shared/controls/SelectField.tsx";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { type RuleNotes, RuleSwitches, summarizeRuleChanges } from "./SafetyRulesSection.tsx";
import { SettingsSection } from "./SettingsSection.tsx";

interface Choice<Value> {
  readonly value: Value;
  readonly label: string;
  readonly note: string;
}

const CHANGE_METHODS: readonly Choice<MembershipChange>[] = [
  { value: "single", label: "one at a time", note: "Old and new majorities always share a voter." },
  {
    value: "joint",
    label: "joint consensus",
    note: "During the change, both the old and the new majority must agree.",
  },
  {
    value: "atOnce",
    label: "all at once",
    note: "Two majorities can decide independently, so acknowledged writes can be lost.",
  },
];

const TAKES_EFFECT_CHOICES: readonly Choice<ConfigTakesEffect>[] = [
  {
    value: "written",
    label: "when appended",
    note: "As in the Raft thesis and Consul. Locked after the first membership change.",
  },
  { value: "committed", label: "when committed", note: "As in etcd. Locked after the first membership change." },
];

const RULES: RuleNotes = [
  ["oneChangeAtATime", "Off: changes can overlap, so two majorities may share no voter."],
  [
    "commitBeforeChange",
    "Off: a new leader’s change can conflict with its predecessor’s (the Raft bug found in 2015).",
  ],
  ["learnersFirst", "Off: a new replica votes with an empty log, so the quorum grows before it can help."],
  ["strictReconfigCheck", "Off: the leader accepts a change that leaves too few reachable voters, and writes stop."],
];

function MemberRules({ cluster }: { readonly cluster: ClusterConfig }) {
  const services = useServices();
  const { membershipChange = "single", changeCounts = "written", rules } = cluster;
  const update = (
    changes: { readonly membershipChange: MembershipChange } | { readonly changeCounts: ConfigTakesEffect },
  ) =>
    void changeConfig(services, ({ cluster: newest }) => ({
      kind: "setMembership",
      membershipChange: newest.membershipChange ?? "single",
      changeCounts: newest.changeCounts ?? "written",
      ...changes,
    }));
  return (
    <>
      <SelectField
        label="Membership changes"
        isInline
        value={membershipChange}
        choices={CHANGE_METHODS}
        onChoose={(method) => update({ membershipChange: method })}
      />
      <p className="note">{CHANGE_METHODS.find(({ value }) => value === membershipChange)?.note}</p>
      <SelectField
        label="A change takes effect"
        isInline
        value={changeCounts}
        choices={TAKES_EFFECT_CHOICES}
        onChoose={(takesEffect) => update({ changeCounts: takesEffect })}
      />
      <p className="note">{TAKES_EFFECT_CHOICES.find(({ value }) => value === changeCounts)?.note}</p>
      <RuleSwitches notes={RULES} rules={rules} />
    </>
  );
}

/** Also offers to restart replicas that were removed while down, since the stage may not show them. */
export function MembershipSection({ cluster }: { readonly cluster: ClusterConfig }) {
  const services = useServices();
  const removedWhileDown = useViewState(
    useShallow(({ replicas }) =>
      replicas.flatMap((replica) => (replica.membership === "removed" && !replica.alive ? [replica.replicaId] : [])),
    ),
  );
  const hasRules = useViewState(
    (state) => selectSupports(state, "manualMembership") && selectSupports(state, "membershipRules"),
  );
  if (!hasRules) return null;
  const method = CHANGE_METHODS.find(({ value }) => value === (cluster.membershipChange ?? "single"));
  return (
    <SettingsSection title="Membership" summary={summarizeRuleChanges(RULES, cluster.rules) ?? method?.label ?? ""}>
      <MemberRules cluster={cluster} />
      {removedWhileDown.length === 0 ? null : (
        <>
          <p className="note">A replica that was removed while it was down does not know about its removal.</p>
          <div className="buttons">
            {removedWhileDown.map((replicaId) => (
              <Button key={replicaId} onClick={() => void dispatchCommand(services, { kind: "restart", replicaId })}>
                Restart {displayName(replicaId)}
              </Button>
            ))}
          </div>
        </>
      )}
    </SettingsSection>
  );
}
