import { useShallow } from "zustand/react/shallow";
import { nameOf } from "../../../../base/ids.ts";
import { type ClusterConfig, kindOfCluster } from "../../../../model/protocol/config.ts";
import type { ChangeCounts, MembershipChange } from "../../../../model/protocol/members.ts";
import { changeConfig, giveCommand } from "../../../page/giveCommand.ts";
import { useServices, useView } from "../../appContext.ts";
import { Button } from "../../controls/Button.tsx";
import { Section } from "../../controls/Section.tsx";
import { SelectField } from "../../controls/SelectField.tsx";
import { type RuleNotes, RuleSwitches } from "./RulesSection.tsx";

interface Choice<Value> {
  readonly value: Value;
  readonly label: string;
  readonly note: string;
}

const WAYS: readonly Choice<MembershipChange>[] = [
  { value: "single", label: "one at a time", note: "Old and new majorities always share a voter." },
  { value: "joint", label: "by joint consensus", note: "For a while both the old and the new majority have to agree." },
  { value: "atOnce", label: "all at once", note: "Two majorities can decide side by side, and saved changes be lost." },
];

const COUNTS: readonly Choice<ChangeCounts>[] = [
  {
    value: "written",
    label: "once written",
    note: "As in Raft’s thesis and in Consul. Fixed from the first order on.",
  },
  { value: "committed", label: "once committed", note: "As in etcd. Fixed from the first order on." },
];

const RULES: RuleNotes = [
  ["oneChangeAtATime", "Off: two changes overlap, and two majorities may share no voter."],
  ["commitBeforeChange", "Off: a new leader may change members beside a change of the last one (the bug of 2015)."],
  ["learnersFirst", "Off: a newcomer votes with an empty disk, and the majority grows before it can help."],
  ["strictReconfigCheck", "Off: a leader takes a change after which too few answer, and nobody saves."],
];

/** The ways and rules by which a group with a leader changes its members. Few people need them, so they are folded. */
function MemberRules({ cluster }: { readonly cluster: ClusterConfig }) {
  const services = useServices();
  const { membershipChange = "single", changeCounts = "written", rules } = cluster;
  const set = (changed: { readonly membershipChange: MembershipChange } | { readonly changeCounts: ChangeCounts }) =>
    void changeConfig(services, ({ cluster: newest }) => ({
      kind: "setMembership",
      membershipChange: newest.membershipChange ?? "single",
      changeCounts: newest.changeCounts ?? "written",
      ...changed,
    }));
  return (
    <details>
      <summary className="target">How members change</summary>
      <div className="rows one-column">
        <SelectField
          label="Voters change"
          row
          value={membershipChange}
          choices={WAYS}
          onChoose={(way) => set({ membershipChange: way })}
        />
        <p className="note">{WAYS.find(({ value }) => value === membershipChange)?.note}</p>
        <SelectField
          label="A change counts"
          row
          value={changeCounts}
          choices={COUNTS}
          onChoose={(when) => set({ changeCounts: when })}
        />
        <p className="note">{COUNTS.find(({ value }) => value === changeCounts)?.note}</p>
        <RuleSwitches notes={RULES} rules={rules} />
      </div>
    </details>
  );
}

/** Settings for changes of members, and the replicas that were removed while down: the stage may have no room for them. */
export function MemberSection({ cluster }: { readonly cluster: ClusterConfig }) {
  const services = useServices();
  const spent = useView(
    useShallow(({ replicas }) =>
      replicas.flatMap((one) => (one.membership === "removed" && !one.alive ? [one.replicaId] : [])),
    ),
  );
  const isOneLedGroup = useView(({ store }) => store === undefined) && kindOfCluster(cluster) === "led";
  if (!isOneLedGroup) return null;
  return (
    <Section title="Members">
      <MemberRules cluster={cluster} />
      {spent.length === 0 ? null : (
        <>
          <p className="note">A replica that was removed while it was down does not know that.</p>
          <div className="buttons">
            {spent.map((replicaId) => (
              <Button key={replicaId} onClick={() => void giveCommand(services, { kind: "restart", replicaId })}>
                Start {nameOf(replicaId)} again
              </Button>
            ))}
          </div>
        </>
      )}
    </Section>
  );
}
