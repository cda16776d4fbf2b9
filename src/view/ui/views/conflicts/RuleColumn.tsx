/** One column of the conflict view: what each side's searches find under one conflict resolution rule. */
import { Search, X } from "lucide-react";
import type { WorkloadConfig } from "../../../../model/protocol/config/config.ts";
import type { ItemConflict, RuleOutcome } from "../../../../model/protocol/leaderless/conflict.ts";
import {
  describeEmbeddingModel,
  describePriceOutcome,
  describeRuleOutcome,
  doesModelRuleDiffer,
  explainSameAsLastWriteWins,
  findConflictTextIndex,
  findRankInAnswer,
  formatConflictRuleTitle,
} from "../../../narration/leaderless/conflictRuleText.ts";
import type { ConflictPrices } from "../../../store/leaderless/conflictPrices.ts";
import { VersionIcon } from "../../drawing/productImages/VersionIcon.tsx";
import { Button } from "../../shared/controls/Button.tsx";
import { type ConflictResultRow, getPayloadText, selectResultRows, stripSharedSentences } from "./resultRows.ts";

/** The conflict, with the names and colours that all columns use for it. */
export interface ConflictContext {
  readonly conflict: ItemConflict;
  /** A name for the writer of each text; `hues` has the colour numbers. */
  readonly sides: readonly string[];
  readonly hues: readonly number[];
  /** Set if the versions differ only in their price. */
  readonly prices: ConflictPrices | undefined;
  readonly workload: WorkloadConfig;
  /** The user's last search query. */
  readonly query: string | undefined;
}

function formatRowSuffix({ text, rank }: ConflictResultRow, sides: readonly string[]): string {
  if (rank === undefined) return "not found";
  return text === "mix" ? "merged" : text === undefined ? "" : (sides[text] ?? "");
}

function Row({
  row,
  context: { sides, hues },
}: {
  readonly row: ConflictResultRow;
  readonly context: ConflictContext;
}) {
  const { rank, payload, text, isAccidental } = row;
  const isMissing = rank === undefined;
  const className = isMissing ? "wrong-result lost strong" : text === undefined ? "muted" : "frame raised strong";
  const Name = isMissing ? "del" : "span";
  return (
    <li
      className={`row rounded pad-x-2 ${className}`}
      data-mark={isMissing ? "lost" : undefined}
      data-absent={isMissing ? "" : undefined}
    >
      {rank ?? <X size="1em" strokeWidth={3} aria-hidden="true" />}
      <VersionIcon payload={payload} hues={text === undefined ? [] : text === "mix" ? hues : [hues[text] ?? 0]} />
      <Name className="truncate grow min-w-0">{payload.name}</Name>
      <span className="small regular flex-none">
        {isAccidental && text === undefined ? "by chance" : formatRowSuffix(row, sides)}
      </span>
    </li>
  );
}

function Answers({ outcome, context }: { readonly outcome: RuleOutcome; readonly context: ConflictContext }) {
  const { conflict, sides } = context;
  const payloads = conflict.texts.map(({ payload }) => payload);
  return payloads.map((payload, index) => {
    const text = stripSharedSentences(payload, payloads);
    return (
      <div key={sides[index]} className="rule-search column grow">
        <p className="row muted" title={getPayloadText(payload)}>
          <Search size={15} aria-hidden="true" />
          <span className="sr-only">{sides[index]}’s customers search for </span>
          <span className="truncate">{text}</span>
        </p>
        <ol className="stack one-column gap-1 grow tabular-nums">
          {selectResultRows(conflict, outcome, index).map((row) => (
            <Row key={row.rank ?? "gone"} row={row} context={context} />
          ))}
        </ol>
      </div>
    );
  });
}

/** Replaces the searches if both versions have the same text, which every rule finds equally well. */
function Prices({ outcome, context }: { readonly outcome: RuleOutcome; readonly context: ConflictContext }) {
  const { conflict, sides, hues, prices } = context;
  return (
    <ul className="stack one-column gap-1 tabular-nums">
      {conflict.texts.map(({ payload }, index) => {
        const isKept = outcome.visibleItems.some((item) => findConflictTextIndex(conflict, item) === index);
        const Price = isKept ? "span" : "del";
        return (
          <li
            key={prices?.[index]}
            className={`row rounded pad-x-2 pad-y-2 ${isKept ? "frame raised strong" : "muted"}`}
          >
            <VersionIcon payload={payload} hues={[hues[index] ?? 0]} />
            <Price className="large grow">{prices?.[index]}</Price>
            <span className="small regular flex-none">from {sides[index]}</span>
          </li>
        );
      })}
    </ul>
  );
}

/** The embedding model of each text. If both have the same one, a button gives the earlier text a newer model. */
function SameModel({
  context,
  onNewer,
}: {
  readonly context: ConflictContext;
  readonly onNewer: (() => void) | undefined;
}) {
  const { conflict, sides, hues, workload } = context;
  return (
    <div className="gap-4 stack justify-start">
      <ul className="stack one-column gap-1 full-width">
        {conflict.texts.map((text, index) => (
          <li key={sides[index]} className="row frame raised strong pad-x-2">
            <VersionIcon payload={text.payload} hues={[hues[index] ?? 0]} />
            <span className="truncate grow min-w-0">{text.payload.name}</span>
            <span className="small regular flex-none">{describeEmbeddingModel(text, workload)}</span>
          </li>
        ))}
      </ul>
      <p>{explainSameAsLastWriteWins(conflict)}</p>
      {onNewer === undefined ? null : (
        <Button className="relative" onClick={onNewer}>
          Give {sides[0]} a newer model
        </Button>
      )}
    </div>
  );
}

interface RuleColumnProps {
  readonly outcome: RuleOutcome;
  /** The digit key that selects this rule. */
  readonly digit: number;
  readonly isChosen: boolean;
  readonly context: ConflictContext;
  readonly onChoose: () => void;
  /** Gives the earlier text a newer embedding model; undefined when that is impossible. */
  readonly onNewer: (() => void) | undefined;
}

/** Clicking anywhere in the column selects the rule. */
export function RuleColumn({ outcome, digit, isChosen, context, onChoose, onNewer }: RuleColumnProps) {
  const { conflict, sides, prices, query } = context;
  const { rule, userResult, isMixed } = outcome;
  // Mention the user's search only if it finds the item under at least one rule.
  const isRelated = conflict.outcomes.some(
    (candidate) => findRankInAnswer(candidate.userResult ?? [], conflict.id) !== undefined,
  );
  const isSame = prices === undefined && rule === "newestModel" && !doesModelRuleDiffer(conflict);
  const Results = prices === undefined ? Answers : Prices;
  const conclusion =
    prices === undefined
      ? describeRuleOutcome(conflict, outcome, sides)
      : describePriceOutcome(conflict, outcome, prices);
  const rank = userResult === undefined ? undefined : findRankInAnswer(userResult, conflict.id);
  return (
    <article
      className="rule focus-ring box column gap-3 relative pad-y-3 pad-x-3"
      data-chosen={isChosen ? "" : undefined}
    >
      <h3 className="rule-title">
        <button
          type="button"
          className="unstyled flex justify-between items-start full-width large bold"
          aria-pressed={isChosen}
          onClick={onChoose}
        >
          {formatConflictRuleTitle(rule, conflict.versions.length)} <kbd>{digit}</kbd>
        </button>
      </h3>
      {isSame ? <SameModel context={context} onNewer={onNewer} /> : <Results outcome={outcome} context={context} />}
      <div className="rule-end">
        {!isRelated || prices || query === undefined ? null : (
          <p className="small muted">
            Your search “{query}”: {rank === undefined ? "not found" : `rank ${rank}`}
          </p>
        )}
        <p className="large strong balanced">{isSame ? "So the later write wins." : conclusion}</p>
        {isMixed ? <p className="small muted">Searches match a vector that no client wrote.</p> : null}
      </div>
    </article>
  );
}
