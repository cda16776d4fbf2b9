/**
 * Compares conflict resolution rules after both sides of a partition wrote the same item. It replaces the stage with
 * the two versions and one column per rule. Keys 1 to 4 replay the run with that rule.
 */

import { selectSupports } from "../../../store/featureSupport.ts";
import { useLatestChoice } from "../../shared/hooks/useLatestChoice.ts";
import "./conflicts.css";
import { useEffect, useRef, useState } from "react";
import { formatClock } from "../../../../base/formatTime.ts";
import type { RunConfig } from "../../../../model/protocol/config/config.ts";
import { leaderlessConfigOf } from "../../../../model/protocol/config/effectiveConfig.ts";
import type { Conflicts, ItemConflict } from "../../../../model/protocol/leaderless/conflict.ts";
import { dispatchCommand } from "../../../controllers/dispatchCommand.ts";
import { writeTwice } from "../../../controllers/leaderless/conflictDemo.ts";
import { setConflictRule, upgradeEmbeddingModel } from "../../../controllers/leaderless/conflictRules.ts";
import { displayName } from "../../../names/shownNames.ts";
import {
  CONFLICT_RULE_ORDER,
  describeConflictKind,
  describeIndexCaveat,
} from "../../../narration/leaderless/conflictRuleText.ts";
import { findCommonNoun, nameConflictSides } from "../../../narration/leaderless/conflictText.ts";
import { isClientInRegion } from "../../../store/clusterSelectors.ts";
import { formatList, formatShortPrice } from "../../../store/format.ts";
import { findConflictPrices } from "../../../store/leaderless/conflictPrices.ts";
import { coordinatorHue } from "../../drawing/figures/coordinatorHues.ts";
import { VersionIcon } from "../../drawing/productImages/VersionIcon.tsx";
import { Button } from "../../shared/controls/Button.tsx";
import { CloseViewButton } from "../../shared/controls/CloseViewButton.tsx";
import { LinkButton } from "../../shared/controls/LinkButton.tsx";
import { SelectField } from "../../shared/controls/SelectField.tsx";
import { useDigitKeys } from "../../shared/controls/useDigitKeys.ts";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { CompactCluster } from "../parts/compactCluster/CompactCluster.tsx";
import { type ConflictContext, RuleColumn } from "./RuleColumn.tsx";
import { getPayloadText, stripSharedSentences } from "./resultRows.ts";
import { useConflicts } from "./useConflicts.ts";

/** Moves the focus to the view when it opens, so that the view's keys work. Returns a reference for its element. */
function useFocusOnMount() {
  const viewRef = useRef<HTMLElement>(null);
  useEffect(() => {
    viewRef.current?.focus({ preventScroll: true });
  }, []);
  return viewRef;
}

function ConflictingVersions({ context: { conflict, sides, hues, prices } }: { readonly context: ConflictContext }) {
  const payloads = conflict.texts.map(({ payload }) => payload);
  const hasTwoPrices = new Set(payloads.map((payload) => payload.kind === "product" && payload.priceCents)).size > 1;
  return (
    <ul className="flex gap-4" aria-label="Conflicting versions">
      {conflict.texts.map(({ payload, writer, version }, index) => {
        const entry = conflict.versions.find(
          ({ stored }) =>
            stored.version.stamp?.count === version.stamp?.count && stored.version.stamp?.coordinator === writer,
        );
        return (
          <li key={sides[index]} className="rules-text flex gap-3">
            <VersionIcon payload={payload} hues={[hues[index] ?? 0]} />
            <div>
              <p className="small muted">{sides[index]} wrote</p>
              <p className="large bold">
                {prices?.[index] ?? payload.name}
                {prices === undefined && hasTwoPrices && payload.kind === "product"
                  ? `, ${formatShortPrice(payload.priceCents)}`
                  : null}
              </p>
              <p className="rules-words" title={getPayloadText(payload)}>
                {prices === undefined ? stripSharedSentences(payload, payloads) : payload.name}
              </p>
              <p className="small muted">
                at {formatClock(version.stamp?.at ?? 0)} by {displayName(writer)}’s clock, on{" "}
                {formatList((entry?.heldBy ?? []).map(displayName))}
              </p>
            </div>
          </li>
        );
      })}
    </ul>
  );
}

function buildConflictContext(
  conflict: ItemConflict,
  { cluster, workload }: RunConfig,
  query: string | undefined,
): ConflictContext {
  const writers = conflict.texts.map(({ writer }) => writer);
  const hues = writers.map((writer) => coordinatorHue(writer, cluster));
  return {
    conflict,
    sides: nameConflictSides(writers, cluster),
    hues,
    prices: findConflictPrices(conflict.texts),
    workload,
    query,
  };
}

/** During a partition, the prompt also offers to heal it, because conflicts are resolved only afterwards. */
function ChooseRulePrompt({
  isDisconnected,
  hasEnded,
}: {
  readonly isDisconnected: boolean;
  readonly hasEnded: boolean;
}) {
  const services = useServices();
  if (!isDisconnected)
    return (
      <p className="pad-y-1 large muted">
        {hasEnded ? "The partition has healed. Choose a conflict rule" : "Choose a conflict rule"}, or{" "}
        <LinkButton onPress={() => services.store.getState().openView("stage")}>continue</LinkButton>.
      </p>
    );
  return (
    <p className="pad-y-1 large muted">
      The network is still partitioned. Choose a conflict rule, then{" "}
      <LinkButton onPress={() => dispatchCommand(services, { kind: "heal" })}>heal it</LinkButton>.
    </p>
  );
}

function Columns({ context, config }: { readonly context: ConflictContext; readonly config: RunConfig }) {
  const services = useServices();
  const clients = useViewState((state) => state.clients);
  const second = useViewState((state) => state.embedding?.secondModelClients);
  const canReembed = useViewState((state) => selectSupports(state, "reembedding"));
  const hasBeginning = useViewState(
    ({ conflict, disconnectedLinks }) => conflict?.since !== undefined && disconnectedLinks.length === 0,
  );
  const { conflict, sides } = context;
  const [currentRule, chooseRule] = useLatestChoice(leaderlessConfigOf(config.cluster).conflictRule, (rule) =>
    setConflictRule(services, rule),
  );
  const [earlier, later] = conflict.texts;
  const region = config.cluster.regions.find(
    ({ replicas }) => earlier !== undefined && replicas.includes(earlier.writer),
  );
  const shops = clients
    .filter(
      (client) => client.clientId === earlier?.client || (region !== undefined && isClientInRegion(client, region)),
    )
    .map(({ clientId }) => clientId)
    .filter((id) => second?.includes(id) !== true && id !== later?.client);
  const canBeNewer = canReembed && hasBeginning && later !== undefined && earlier?.model === 1 && shops.length > 0;
  const onNewer = () => void upgradeEmbeddingModel(services, shops, sides[0] ?? "");
  const columns = CONFLICT_RULE_ORDER.flatMap((rule, index) => {
    const outcome = conflict.outcomes.find((candidate) => candidate.rule === rule);
    if (outcome === undefined) return [];
    return (
      <RuleColumn
        key={rule}
        outcome={outcome}
        digit={index + 1}
        isChosen={rule === currentRule}
        context={context}
        onChoose={() => chooseRule(rule)}
        onNewer={canBeNewer ? onNewer : undefined}
      />
    );
  });
  return (
    <div className="rules-columns stack" role="group" aria-label="Conflict rule">
      <div className="rules-pair stack">{columns.slice(0, 2)}</div>
      <div className="rules-pair stack">{columns.slice(2)}</div>
    </div>
  );
}

function EmptyState({ conflicts }: { readonly conflicts: Conflicts | undefined }) {
  const services = useServices();
  // The demonstration's product may belong to another shard.
  const canShow = useViewState(
    ({ config, disconnectedLinks, sharded }) =>
      config?.workload.dataset === "products" && disconnectedLinks.length === 0 && sharded === undefined,
  );
  if (conflicts === undefined) return <p className="pad-y-1 large muted">Reading the disks…</p>;
  return (
    <>
      <p className="pad-y-1 large muted">
        During a partition, both sides can write the same item without hearing from each other.
      </p>
      {canShow ? (
        <Button className="large" kind="main" onClick={() => void writeTwice(services)}>
          Create a write conflict
        </Button>
      ) : null}
    </>
  );
}

function formatTitle(conflicts: Conflicts | undefined): string {
  if (conflicts === undefined) return "Which version wins?";
  if (conflicts.selected === undefined) return "There are no conflicts.";
  return `One ${findCommonNoun(conflicts.selected.texts.map(({ payload }) => payload))}, ${describeConflictKind(conflicts.selected)}.`;
}

export default function ConflictRulesView() {
  const services = useServices();
  const viewRef = useFocusOnMount();
  const [item, setItem] = useState<string>();
  // During a partition, the followed item takes over as soon as it has a conflict.
  const followedId = useViewState(({ followedItem, disconnectedLinks }) =>
    disconnectedLinks.length > 0 && followedItem?.conflict.length === 0 ? undefined : followedItem?.id,
  );
  const conflicts = useConflicts(item ?? followedId);
  const config = useViewState((state) => state.config);
  const isDisconnected = useViewState(({ disconnectedLinks }) => disconnectedLinks.length > 0);
  const endedAt = useViewState((state) => state.conflict?.at);
  const { store } = services;
  useEffect(() => store.getState().conflictSeen(endedAt), [store, endedAt]);
  const queryLabel = conflicts?.queryLabel;
  useDigitKeys((digit) => {
    const rule = CONFLICT_RULE_ORDER[digit - 1];
    if (rule !== undefined) void setConflictRule(services, rule);
    return rule !== undefined;
  });
  const conflict = conflicts?.selected;
  const context =
    conflict === undefined || config === undefined ? undefined : buildConflictContext(conflict, config, queryLabel);
  return (
    <section
      className="rules no-focus-ring stack fill-parent overflow-auto"
      aria-label="Conflict resolution"
      ref={viewRef}
      tabIndex={-1}
    >
      <div className="compact-bar">
        <CompactCluster />
        <CloseViewButton />
      </div>
      <header className="flex wrap gap-4">
        <div className="stack justify-start grow-wide">
          <h2 className="rules-title bold">
            {formatTitle(conflicts)}{" "}
            {conflict === undefined ? null : (
              <span className="block">{context?.prices ? "Which one survives?" : "Can customers still find it?"}</span>
            )}
          </h2>
          {context === undefined ? (
            <EmptyState conflicts={conflicts} />
          ) : (
            <ChooseRulePrompt isDisconnected={isDisconnected} hasEnded={endedAt !== undefined} />
          )}
          {context === undefined || context.prices || config?.cluster.searchIndex === undefined ? null : (
            <p className="small muted">{describeIndexCaveat(config.cluster.searchIndex)}</p>
          )}
          {conflict === undefined || conflicts === undefined || conflicts.items.length < 2 ? null : (
            <SelectField
              isInline
              label={`One of ${conflicts.items.length} conflicts`}
              value={conflict.id}
              choices={conflicts.items.map(({ id, title }) => ({
                value: id,
                label: title === id ? id : `${title} (${id})`,
              }))}
              onChoose={setItem}
            />
          )}
        </div>
        {context === undefined ? null : <ConflictingVersions context={context} />}
      </header>
      {context === undefined || config === undefined ? null : <Columns context={context} config={config} />}
    </section>
  );
}
