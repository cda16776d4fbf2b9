import { Check, Minus } from "lucide-react";
import { useMemo } from "react";
import {
  buildGuaranteeTables,
  type GuaranteeGrid,
  type VoidedGuarantees,
} from "../../../../data/comparison/guaranteeTables.ts";
import { RAFT_RULE_LABELS } from "../../../../model/protocol/config/ruleLabels.ts";
import { GUARANTEE_TITLES } from "../../../../model/protocol/guarantees/verdict.ts";
import { selectHasController } from "../../../store/clusterKind.ts";
import { useViewState } from "../../shared/hooks/appContext.ts";

/** The read policy table seems to contradict the textbooks, whose result is about leaderless quorums. */
const LEADER_QUORUM_NOTE =
  "Textbooks show that W\u00a0+\u00a0R\u00a0>\u00a0N is not enough for linearizability. That result is about leaderless quorums, where one replica can show a write that the others still lack (see the next table and the lesson “Quorums and linearizability”). With a leader and a majority write quorum, a replica shows a write only after a majority has stored it, and a quorum read waits for the newest log entry that it finds. So once one read has returned a value, no later read can miss it.";

function Cell({ isGuaranteed }: { readonly isGuaranteed: boolean }) {
  return (
    <td className={`text-centre ${isGuaranteed ? "text-main" : "faint"}`}>
      {isGuaranteed ? <Check size={16} aria-hidden="true" /> : <Minus size={16} aria-hidden="true" />}
      <span className="sr-only">{isGuaranteed ? "guaranteed" : "not guaranteed"}</span>
    </td>
  );
}

function Grid({ caption, grid }: { readonly caption: string; readonly grid: GuaranteeGrid }) {
  return (
    <div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard. */}
      <section className="overflow-auto" aria-label={caption} tabIndex={0}>
        <table className="data-table small full-width">
          <caption className="medium bold">{caption}</caption>
          <thead>
            <tr>
              <th scope="col">Guarantee</th>
              {grid.columns.map((column) => (
                <th key={column} className="regular text-centre" scope="col">
                  {column}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {grid.rows.map(({ name, promise, promised }) => (
              <tr key={name}>
                <th className="regular" scope="row">
                  {promise} <span className="faint block">{GUARANTEE_TITLES[name]}</span>
                </th>
                {promised.map((isGuaranteed, index) => (
                  <Cell key={grid.columns[index]} isGuaranteed={isGuaranteed} />
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </section>
      {grid.note === "" ? null : <p className="note">{grid.note}</p>}
    </div>
  );
}

const ruleNames: Readonly<Record<string, string>> = RAFT_RULE_LABELS;

/** The displayed name of a rule; names of faults are already readable. */
function getDisplayName(name: string): string {
  return ruleNames[name] ?? name;
}

function VoidedList({ heading, list }: { readonly heading: string; readonly list: readonly VoidedGuarantees[] }) {
  return (
    <section>
      <h3 className="medium bold">{heading}</h3>
      <dl className="stack small">
        {list.map(({ what, how, verdicts }) => (
          <div key={what}>
            <dt className="strong">{getDisplayName(what)}</dt>
            {how === "" ? null : <dd>{how}</dd>}
            <dd className="muted">
              {verdicts.length === 0
                ? "None, unless a record is corrupted"
                : verdicts.map((name) => GUARANTEE_TITLES[name]).join(", ")}
            </dd>
          </div>
        ))}
      </dl>
    </section>
  );
}

/** Shows which guarantees hold for each mode, read policy, disabled safety rule and fault. */
export function GuaranteeTable() {
  const { modes, reads, controller, leaderless, regional, rules, faults } = useMemo(buildGuaranteeTables, []);
  const isAppointed = useViewState(selectHasController);
  const controllerGrid = <Grid caption="With a controller" grid={controller} />;
  // The other tables would be mistaken for claims about this cluster.
  if (isAppointed) return controllerGrid;
  return (
    <div className="gap-4 stack one-column">
      <Grid caption="By replication mode" grid={modes} />
      <Grid caption="By read policy, in quorum mode" grid={{ ...reads, note: LEADER_QUORUM_NOTE }} />
      <Grid caption="Leaderless, W = 2 of 3" grid={leaderless} />
      <Grid caption="Leaderless with local quorums, W = 2 of 3" grid={regional} />
      <VoidedList heading="Guarantees lost when a safety rule is off" list={rules} />
      <VoidedList heading="Guarantees lost after a fault" list={faults} />
      {controllerGrid}
    </div>
  );
}
