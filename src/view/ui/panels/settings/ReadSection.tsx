import type { ReadPolicy, RunConfig } from "../../../../model/protocol/config.ts";
import { changeConfig, giveCommand } from "../../../page/giveCommand.ts";
import { POLICY_NAMES } from "../../../store/commandWords.ts";
import { useServices } from "../../appContext.ts";
import { Section } from "../../controls/Section.tsx";
import { SelectField } from "../../controls/SelectField.tsx";
import { SwitchField } from "../../controls/SwitchField.tsx";
import { DatabasesButton } from "./DatabasesButton.tsx";
import { NumberSettingField } from "./NumberSettingField.tsx";
import { STALENESS_SETTING } from "./settings.ts";

const policies: readonly ReadPolicy[] = ["any", "session", "bounded", "leader", "linearizable", "quorum"];

const costs: Record<ReadPolicy, string> = {
  any: "The nearest replica answers at once; the answer may be old.",
  session: "You always see your own writes; a replica that lacks them lets you wait.",
  bounded: "No answer is older than the bound; a replica further behind lets you wait.",
  leader:
    "The leader answers: usually fresh, but a leader that was replaced may not know it, and it carries all the load.",
  linearizable: "Never stale: the leader confirms itself with a round to a majority before each answer.",
  quorum:
    "All replicas are asked and the first R answers count: the furthest of them answers, once the slowest of them has.",
};

/** The settings that decide which replica may answer a read or a search. */
export function ReadSection({ config }: { readonly config: RunConfig }) {
  const services = useServices();
  const { readPolicy, rules, synchronousDegrades } = config.cluster;
  return (
    <Section title="Reads and searches">
      <SelectField
        label="Who may answer"
        value={readPolicy}
        choices={policies.map((value) => ({ value, label: POLICY_NAMES[value] }))}
        onChoose={(chosen) =>
          void changeConfig(services, ({ cluster: { stalenessBound } }) => ({
            kind: "setPolicy",
            readPolicy: chosen,
            stalenessBound,
          }))
        }
      />
      <p className="note">{costs[readPolicy]}</p>
      {readPolicy === "bounded" ? <NumberSettingField setting={STALENESS_SETTING} config={config} /> : null}
      <SwitchField
        label="Quorum reads wait"
        note="Until one of the R has applied the newest entry among them. Off, even W + R above N may miss a write."
        on={rules.quorumReadWaits}
        onChange={(on) => void giveCommand(services, { kind: "setRule", rule: "quorumReadWaits", on })}
      />
      <SwitchField
        label="Synchronous degrades"
        note="While a replica is silent, fewer copies are enough: writes go on, and the promise goes with them."
        on={synchronousDegrades}
        onChange={(on) => void giveCommand(services, { kind: "setDegrade", synchronousDegrades: on })}
      />
      <DatabasesButton />
    </Section>
  );
}
