/**
 * The overview of a sharded cluster, as an accessible table: rows are shards, columns are machines and cells are
 * replicas.
 * Known limit: the header height is calculated in `shards.css`, not measured, so an extra header line pushes the footer
 * out of view.
 */
import { repairDelayOf } from "../../../../../model/protocol/config/effectiveConfig.ts";
import { summarizeController } from "../../../../store/shards/shardedController.ts";
import { selectUserSearch } from "../../../../store/shards/shownSearch.ts";
import { ControllerRow } from "./ControllerRow.tsx";
import "./shards.css";
import "./shardRows.css";
import "./shardActivity.css";
import "./shardFooter.css";
import "./shardsCompact.css";
import { type CSSProperties, type KeyboardEvent, type ReactNode, useEffect, useMemo, useRef } from "react";
import type { ShardedClusterFrame } from "../../../../../model/protocol/frame.ts";
import {
  type MachineId,
  type MergedAnswer,
  machineName,
  shardName,
} from "../../../../../model/protocol/shards/shards.ts";
import { dispatchCommand } from "../../../../controllers/dispatchCommand.ts";
import { planRebalance, type RebalancePlan } from "../../../../narration/shards/rebalancePlan.ts";
import { type OutageForecast, predictOutage } from "../../../../narration/shards/shardAvailability.ts";
import { diagnoseShards } from "../../../../narration/shards/shardProblemLabels.ts";
import { predictRepairs, type RepairForecast } from "../../../../narration/shards/shardRepairText.ts";
import { formatList } from "../../../../store/format.ts";
import {
  findPartitionSides,
  summarizeMachines,
  withAttachedClients,
} from "../../../../store/shards/shardedSelectors.ts";
import { useRovingTabIndex } from "../../../shared/controls/useRovingTabIndex.ts";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { SecondFailureRow, ShardImpactLabel } from "./FailurePreview.tsx";
import { GridFooter } from "./GridFooter.tsx";
import { messagesPerSquare, WriteThroughputBars } from "./LoadIndicators.tsx";
import { MachineHeader } from "./MachineHeader.tsx";
import { MovesByPlacementChart } from "./ReplicaMoves.tsx";
import { RowMessageRenderer } from "./rowMessages.ts";
import { ComparedSearchHeader, SearchColumnHeader, ShardLatencyBar } from "./SearchLatencyColumn.tsx";
import { ShardRow } from "./ShardRow.tsx";
import { areMovesSettled } from "./settledMoves.ts";
import { selectListedPreview, useDisplayedAnswer } from "./useDisplayedSearch.ts";
import { useFooterHeight } from "./useFooterHeight.ts";
import { useLessonMarks } from "./useLessonMarks.ts";
import { ZoneRow } from "./ZoneRow.tsx";

/** Moves the focus with the arrow keys: up and down between the names of shards, left and right between machines. */
function moveInGrid(event: KeyboardEvent<HTMLElement>): void {
  const { target, currentTarget, altKey, ctrlKey, metaKey } = event;
  // React also bubbles key events from a machine's menu, which is outside this element in the DOM.
  if (!(target instanceof Node && currentTarget.contains(target)) || altKey || ctrlKey || metaKey) return;
  const keys: Readonly<Record<string, readonly [string, number]>> = {
    ArrowDown: [".shards-name", 1],
    ArrowUp: [".shards-name", -1],
    ArrowRight: [".shards-zone, .shards-machine", 1],
    ArrowLeft: [".shards-zone, .shards-machine", -1],
  };
  const [names, step] = keys[event.key] ?? [];
  if (names === undefined || step === undefined) return;
  const elements = [...currentTarget.querySelectorAll<HTMLElement>(names)];
  const index = elements.findIndex((element) => element.matches(":focus"));
  event.preventDefault();
  elements[index < 0 ? 0 : (index + step + elements.length) % elements.length]?.focus();
}

/** Partitions the network between two columns. Keyboard users press P for the partition dialog instead. */
function PartitionHandle({ after }: { readonly after: MachineId }) {
  const services = useServices();
  const isolate = () => {
    const { sharded, clients } = services.store.getState();
    if (sharded === undefined) return;
    const ids = sharded.machines.map(({ id }) => id);
    const shops = clients.map(({ clientId }) => clientId);
    const sides = [ids.filter((id) => id <= after), ids.filter((id) => id > after)];
    void dispatchCommand(services, {
      kind: "partition",
      groups: sides.map((side) => withAttachedClients(side, shops, sharded)),
    });
  };
  return (
    <button
      type="button"
      className="shards-partition full-height"
      tabIndex={-1}
      aria-hidden="true"
      title="Partition the network here"
      onClick={isolate}
    />
  );
}

function useMessages(field: React.RefObject<HTMLElement | null>, isThere: boolean): void {
  const { frames } = useServices();
  useEffect(() => {
    if (!isThere || field.current === null) return undefined;
    const messages = new RowMessageRenderer(field.current, frames);
    return () => messages.destroy();
  }, [field, frames, isThere]);
}

/** Keeps the events since the last command, so that their replicas stay marked until the next command. */
function sinceLastCommand<Entry extends { readonly at: number }>(
  { commands }: ShardedClusterFrame,
  entries: readonly Entry[],
) {
  const since = commands.at(-1)?.at ?? 0;
  return entries.filter(({ at }) => at > since);
}

/** A column to the right of the machines, with one cell per shard or one that spans all rows. */
type SideColumn = { readonly name: string; readonly header: ReactNode } & (
  | { readonly cell: (shard: number) => ReactNode }
  | { readonly chart: ReactNode }
);

function renderTitle(title: ReactNode, detail = ""): ReactNode {
  return (
    <>
      <strong className={detail === "" ? "two-lines" : "truncate block"}>{title}</strong>{" "}
      <span className="muted">{detail}</span>
    </>
  );
}

function buildFailureColumn(
  { machines, zone, impacts }: OutageForecast,
  repairs: RepairForecast | undefined,
): SideColumn {
  const cell = (shard: number) => (
    <ShardImpactLabel impact={impacts[shard]} repairLabel={repairs?.repairLabels[shard]} />
  );
  const dies = zone === undefined ? `${formatList(machines.map(machineName))} fails` : `zone ${zone} fails`;
  return { name: "death", header: renderTitle(`If ${dies}`), cell };
}

function buildMovesColumn({ config }: ShardedClusterFrame, plan: RebalancePlan): SideColumn {
  const chart = <MovesByPlacementChart plan={plan} placement={config.placement} />;
  const question = (
    <>
      How much<span className="shards-more"> moves</span>?
    </>
  );
  return { name: "plan", header: renderTitle(question, `of ${plan.totalReplicas} replicas`), chart };
}

function buildThroughputColumn({ shards }: ShardedClusterFrame, offeredRate: number): SideColumn {
  const writeCount = shards.reduce((sum, { recentWriteCount }) => sum + recentWriteCount, 0);
  return {
    name: "saves",
    header: renderTitle("Writes", "per second"),
    chart: <WriteThroughputBars requested={offeredRate} acknowledged={writeCount} />,
  };
}

/** A column for each search, all on one scale. `before` is an earlier search that stands beside the newest one. */
function buildSearchColumns(
  { shards }: ShardedClusterFrame,
  before?: MergedAnswer,
  current?: MergedAnswer,
): readonly SideColumn[] {
  const longest = Math.max(
    1,
    ...[before, current].map((entry) => (entry === undefined ? 0 : entry.endedAt - entry.startedAt)),
  );
  const column = (name: string, answer: MergedAnswer | undefined): SideColumn => ({
    name,
    header:
      before === undefined ? (
        <SearchColumnHeader answer={answer} />
      ) : (
        <ComparedSearchHeader timeText={name} answer={answer} />
      ),
    cell: (shard) =>
      answer && (
        <ShardLatencyBar
          shard={shard}
          replicas={shards[shard]?.replicas ?? []}
          answer={answer}
          longest={longest}
          highlightsHedge={before !== undefined}
        />
      ),
  });
  return before === undefined ? [column("Now", current)] : [column("Before", before), column("Now", current)];
}

function renderSideCell(column: SideColumn, shard: number, rows: number): ReactNode {
  if ("chart" in column && shard > 0) return null;
  return (
    <td key={column.name} className="shards-aside" rowSpan={"chart" in column ? rows : undefined}>
      {"chart" in column ? column.chart : column.cell(shard)}
    </td>
  );
}

export default function ShardGrid() {
  const services = useServices();
  const sharded = useViewState((state) => state.sharded);
  const config = useViewState((state) => state.config);
  const shops = useViewState((state) => state.clients);
  const previewedChange = useViewState((state) => state.previewedChange);
  const plannedGroups = useViewState((state) => state.plannedGroups);
  const { isHidden, failingMachines, highlightPhaseOf, hasTwoSearches, hidesMoveMarks } = useLessonMarks();
  const isSettled = useViewState(areMovesSettled);
  const isSearching = useViewState((state) => selectUserSearch(state) !== undefined);
  const displayed = useDisplayedAnswer();
  const answer = useViewState(selectListedPreview) ?? displayed;
  const field = useRef<HTMLElement>(null);
  const table = useRef<HTMLTableElement>(null);
  useRovingTabIndex(table);
  const [footerRef, footHeight] = useFooterHeight();
  const plan = sharded && config && planRebalance(sharded, config, previewedChange);
  const rows = sharded?.shards.length ?? 0;
  const columns = (sharded?.machines.length ?? 0) + (plan?.isJoining === true ? 1 : 0);
  useMessages(field, sharded !== undefined);
  const states = sharded?.machines.map(({ id, isUp, isLeaving }) => `${id} ${isUp} ${isLeaving}`).join();
  // biome-ignore lint/correctness/useExhaustiveDependencies(states): a considered change ends when machines really change
  useEffect(() => () => services.store.getState().previewChange(undefined), [services, states]);
  const death = useMemo(
    () =>
      sharded === undefined || config === undefined
        ? undefined
        : predictOutage(sharded, config.cluster, shops, previewedChange),
    [sharded, config, shops, previewedChange],
  );
  if (sharded === undefined || config === undefined) return null;
  const summaries = summarizeMachines(sharded);
  const machines = [...summaries.map(({ id }) => id), ...(plan?.isJoining === true ? [plan.machine] : [])];
  const moves = plan?.moves ?? (isHidden ? [] : sharded.moves);
  const isPreviewing = death !== undefined || plan !== undefined;
  const showsWork = summaries.some(({ utilization }) => utilization > 0);
  const troubles = isHidden ? undefined : diagnoseShards(sharded, config.cluster, shops);
  const recentMoves =
    isHidden || hidesMoveMarks || isSettled || isPreviewing ? [] : sinceLastCommand(sharded, sharded.completedMoves);
  const hasRepair = repairDelayOf({ ...config, shards: sharded.config }) !== undefined;
  const repairs = death && predictRepairs(sharded, config, death.machines);
  const reserved = repairs?.replacements ?? plan?.replacements ?? (isHidden ? [] : sharded.missing);
  const rebuilt = isHidden || isPreviewing ? [] : sinceLastCommand(sharded, sharded.rebuilt);
  const markedIds = death?.machines ?? (plan === undefined ? [] : [plan.machine]);
  const hasSecond = death !== undefined && death.zone === undefined;
  const { lastIncompleteSearch } = sharded;
  const before =
    hasTwoSearches && !isPreviewing && lastIncompleteSearch?.searchNumber !== answer?.searchNumber
      ? lastIncompleteSearch
      : undefined;
  // During a question about the next search, hide the latest search, which could be mistaken for the answer.
  const current = isPreviewing || (isHidden && before !== undefined) ? undefined : answer;
  const { writesPerSecond, searchesPerSecond } = config.workload;
  const isWriteOnly = answer === undefined && !isSearching && searchesPerSecond === 0 && writesPerSecond > 0;
  const single = (death && buildFailureColumn(death, repairs)) ?? (plan && buildMovesColumn(sharded, plan));
  const asides = single
    ? [single]
    : isWriteOnly
      ? [buildThroughputColumn(sharded, writesPerSecond)]
      : buildSearchColumns(sharded, before, current);
  const controller = summarizeController(sharded);
  const sides = findPartitionSides(sharded);
  const sideOf = (id: MachineId) => sides.findIndex((side) => side.includes(id));
  const plannedSideOf = (id: MachineId) => plannedGroups?.findIndex((side) => side.includes(id));
  return (
    <section
      ref={field}
      className="shards overflow-auto"
      style={{ "--rows": rows, "--columns": columns, "--foot-height": `${footHeight}px` } as CSSProperties}
      aria-label="Shards and machines"
      data-supposing={hasSecond ? "" : undefined}
      data-zoned={sharded.config.zones === undefined ? undefined : ""}
      data-working={showsWork ? "" : undefined}
      data-compared={before === undefined ? undefined : ""}
      onKeyDown={moveInGrid}
    >
      {controller && <ControllerRow sharded={sharded} controller={controller} />}
      <table ref={table} className="shards-table full-width relative">
        <caption className="sr-only">
          Rows are shards and columns are machines. Use the arrow keys to move between them.
        </caption>
        <thead>
          {sharded.config.zones === undefined ? null : (
            <ZoneRow
              sharded={sharded}
              config={plan?.config ?? sharded.config}
              machines={machines}
              sideColumns={asides.map(({ name }) => name)}
              previewedChange={isPreviewing ? previewedChange : undefined}
            />
          )}
          <tr>
            <td />
            {summaries.map((machine, index) => {
              const { id, isUp } = machine;
              const next = summaries[index + 1]?.id;
              return (
                <th
                  key={id}
                  scope="col"
                  className="shards-column"
                  data-down={isUp ? undefined : ""}
                  data-supposed={markedIds.includes(id) ? "" : undefined}
                  data-looked={highlightPhaseOf(id)}
                  data-wall={next !== undefined && sideOf(id) !== sideOf(next) ? "" : undefined}
                  data-planned-wall={next !== undefined && plannedSideOf(id) !== plannedSideOf(next) ? "" : undefined}
                >
                  <MachineHeader
                    machine={{
                      ...machine,
                      ledShards: machine.ledShards.filter((shard) => troubles?.[shard]?.canCompleteWrites !== false),
                    }}
                    isIsolated={sideOf(id) > 0}
                    isDying={failingMachines.includes(id)}
                    isHidden={isHidden}
                    messagesPerSquare={showsWork ? messagesPerSquare(sharded) : undefined}
                    previewedChange={isPreviewing ? previewedChange : undefined}
                  />
                  {next === undefined || sides.length > 1 ? null : <PartitionHandle after={id} />}
                </th>
              );
            })}
            {plan?.isJoining === true ? (
              <th scope="col" className="shards-column text-centre" data-supposed="">
                <strong className="large bold block nowrap">new</strong>{" "}
                <span className="show-if-fits">if it joins</span>
              </th>
            ) : null}
            {asides.map(({ name, header }) => (
              <th key={name} scope="col" className="shards-aside">
                {header}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {sharded.shards.map((frame, shard) => (
            <ShardRow
              key={shardName(shard)}
              shard={shard}
              frame={frame}
              machines={machines}
              answer={current}
              problems={troubles?.[shard]}
              previewedDead={death?.machines ?? []}
              isPlanned={plan !== undefined}
              moves={moves.filter((move) => move.shard === shard)}
              repair={
                hasRepair
                  ? {
                      rebuild: sharded.rebuilds.find((rebuild) => rebuild.shard === shard),
                      reservedMachines: reserved.flatMap((copy) => (copy.shard === shard ? (copy.to ?? []) : [])),
                      rebuiltReplicas: rebuilt.filter((event) => event.shard === shard).map(({ replica }) => replica),
                    }
                  : undefined
              }
              completedMoves={recentMoves.filter((move) => move.shard === shard)}
            >
              {asides.map((column) => renderSideCell(column, shard, rows))}
            </ShardRow>
          ))}
        </tbody>
        {!hasSecond ? null : (
          <tfoot>
            <SecondFailureRow forecast={death} machines={machines} />
          </tfoot>
        )}
      </table>
      <GridFooter
        ref={footerRef}
        sharded={sharded}
        previewedChange={isPreviewing ? previewedChange?.kind : undefined}
        answers={[before ?? [], current ?? []].flat()}
        isCompared={before !== undefined}
        showsReplacements={reserved.some(({ to }) => to !== undefined)}
        hasMoved={recentMoves.length > 0}
      />
    </section>
  );
}
