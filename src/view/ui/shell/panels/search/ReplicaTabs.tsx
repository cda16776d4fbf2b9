/** One tab for each replica, with a verdict on the replica's own answer. */
import { Check } from "lucide-react";
import { type ReactNode, useMemo } from "react";
import type { ReplicaId } from "../../../../../base/ids.ts";
import type { SearchComparison } from "../../../../../model/protocol/search/searchComparison.ts";
import { displayName } from "../../../../names/shownNames.ts";
import { type AnswerVerdict, judgeAnswer } from "../../../../narration/search/searchSourceText.ts";
import { markResults } from "../../../../store/search/markedResults.ts";
import { moveFocus } from "../../../shared/controls/moveFocus.ts";
import { SelectField } from "../../../shared/controls/SelectField.tsx";

const TABS_PER_ROW = 5;
/** More replicas than this are offered in a list. */
export const MAX_TABS = 2 * TABS_PER_ROW;

const DOWN_VERDICT: AnswerVerdict = { label: "down", tone: "down" };

interface ReplicaTabsProps {
  readonly comparison: SearchComparison;
  /** Undefined while the results below are no single replica's own. */
  readonly selectedId: ReplicaId | undefined;
  /** Hides the verdicts, while the results have no marks either. */
  readonly hidesMarks: boolean;
  readonly panelId: string;
  /** Replaces the verdict on a running replica's answer. */
  readonly judge?: (replicaId: ReplicaId) => AnswerVerdict;
  readonly onChoose: (replicaId: ReplicaId | undefined) => void;
}

function Verdict({ label, tone }: AnswerVerdict): ReactNode {
  return tone === "correct" ? <Check size="1em" role="img" aria-label={label} /> : label;
}

export function ReplicaTabs({
  comparison,
  selectedId,
  hidesMarks,
  panelId,
  judge,
  onChoose,
}: ReplicaTabsProps): ReactNode {
  const answers = useMemo(
    () => comparison.answers.map((answer) => ({ ...answer, ...markResults(comparison, answer) })),
    [comparison],
  );
  const tabs = answers.map(({ replicaId, alive, products }) => ({
    replicaId,
    name: displayName(replicaId),
    verdict: hidesMarks ? undefined : alive ? (judge?.(replicaId) ?? judgeAnswer(products)) : DOWN_VERDICT,
  }));
  if (tabs.length > MAX_TABS) {
    const choices = tabs.map(({ name, verdict }) => ({
      value: name,
      label: verdict ? `${name}: ${verdict.label}` : name,
    }));
    return (
      <SelectField
        label="Replica"
        isInline
        value={selectedId === undefined ? "" : displayName(selectedId)}
        choices={selectedId === undefined ? [{ value: "", label: "Choose one" }, ...choices] : choices}
        onChoose={(value) => onChoose(tabs.find(({ name }) => name === value)?.replicaId)}
      />
    );
  }
  return (
    <div
      className="search-tabs stack"
      style={{ gridTemplateColumns: `repeat(${Math.min(tabs.length, TABS_PER_ROW)}, minmax(0, 1fr))` }}
      role="tablist"
      tabIndex={-1}
      aria-label="Replicas"
      onKeyDown={moveFocus}
    >
      {tabs.map(({ replicaId, name, verdict }) => (
        <button
          key={replicaId}
          type="button"
          role="tab"
          className="search-tab frame"
          data-tone={verdict?.tone}
          aria-selected={replicaId === selectedId}
          aria-controls={panelId}
          tabIndex={replicaId === (selectedId ?? tabs[0]?.replicaId) ? 0 : -1}
          onClick={() => onChoose(replicaId)}
        >
          <b className="search-tab-name bold">{name}</b>{" "}
          <span className="search-tab-verdict row strong">{verdict && <Verdict {...verdict} />}</span>
        </button>
      ))}
    </div>
  );
}
