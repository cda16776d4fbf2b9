/** The picture of all shards, a table for screen readers too: a row is a shard, a column a machine. */
import "./shards.css";
import { type CSSProperties, type KeyboardEvent, type ReactNode, useEffect, useMemo, useRef } from "react";
import type { StoreFrame } from "../../../model/protocol/frame.ts";
import {
  healingTime,
  type MachineId,
  type MergedAnswer,
  machineName,
  shardName,
} from "../../../model/protocol/shards.ts";
import { giveCommand } from "../../page/giveCommand.ts";
import { list } from "../../store/format.ts";
import { machinesOf, storeSides, withClients } from "../../store/wholeStore.ts";
import { type Mending, mendingAfter } from "../../words/storeHealing.ts";
import { type MachinePlan, machinePlanOf } from "../../words/storePlan.ts";
import { type Death, deathOf } from "../../words/storeScene.ts";
import { troublesOf } from "../../words/storeTrouble.ts";
import { useServices, useView } from "../appContext.ts";
import { useOneStop } from "../controls/useOneStop.ts";
import { GridFoot } from "./GridFoot.tsx";
import { MachineHead } from "./MachineHead.tsx";
import { HowMuchMoves } from "./Moving.tsx";
import { RowMessages } from "./rowMessages.ts";
import { ComparedHead, SearchHead, SearchPart } from "./SearchPart.tsx";
import { ShardRow } from "./ShardRow.tsx";
import { FateText, SecondDeath } from "./Supposed.tsx";
import { useFootHeight } from "./useFootHeight.ts";
import { useLessonMarks } from "./useLessonMarks.ts";
import { ownSearch, useShownAnswer } from "./useShownAnswer.ts";
import { SavesKeptUp, squareSize } from "./Work.tsx";
import { ZoneRow } from "./Zones.tsx";

/** Moves the focus with the arrow keys: up and down between the names of shards, left and right between machines. */
function moveInGrid(event: KeyboardEvent<HTMLElement>): void {
  const { target, currentTarget, altKey, ctrlKey, metaKey } = event;
  // React also passes on the keys of a machine's menu, although that is elsewhere on the page.
  if (!(target instanceof Node && currentTarget.contains(target)) || altKey || ctrlKey || metaKey) return;
  const keys: Readonly<Record<string, readonly [string, number]>> = {
    ArrowDown: [".shards-name", 1],
    ArrowUp: [".shards-name", -1],
    ArrowRight: [".shards-zone, .shards-machine", 1],
    ArrowLeft: [".shards-zone, .shards-machine", -1],
  };
  const [names, step] = keys[event.key] ?? [];
  if (names === undefined || step === undefined) return;
  const all = [...currentTarget.querySelectorAll<HTMLElement>(names)];
  const at = all.findIndex((one) => one.matches(":focus"));
  event.preventDefault();
  all[at < 0 ? 0 : (at + step + all.length) % all.length]?.focus();
}

/** A button that cuts the network between two columns. For the keyboard there is a dialog, which the key P opens. */
function CutHere({ after }: { readonly after: MachineId }) {
  const services = useServices();
  const cut = () => {
    const { store, clients } = services.store.getState();
    if (store === undefined) return;
    const ids = store.machines.map(({ id }) => id);
    const shops = clients.map(({ clientId }) => clientId);
    const sides = [ids.filter((id) => id <= after), ids.filter((id) => id > after)];
    void giveCommand(services, { kind: "partition", groups: sides.map((side) => withClients(side, shops, store)) });
  };
  return (
    <button
      type="button"
      className="shards-cut tall"
      tabIndex={-1}
      aria-hidden="true"
      title="Cut the network here"
      onClick={cut}
    />
  );
}

function useMessages(field: React.RefObject<HTMLElement | null>, isThere: boolean): void {
  const { frames } = useServices();
  useEffect(() => {
    if (!isThere || field.current === null) return undefined;
    const messages = new RowMessages(field.current, frames);
    return () => messages.destroy();
  }, [field, frames, isThere]);
}

/** The news since the last thing that was done to the store. Their copies stay marked until the next one. */
function sinceLastCommand<News extends { readonly at: number }>({ commands }: StoreFrame, news: readonly News[]) {
  const since = commands.at(-1)?.at ?? 0;
  return news.filter(({ at }) => at > since);
}

/** A column at the right of the machines: its head, and a cell for each shard or a single one for all of them. */
type Aside = { readonly name: string; readonly head: ReactNode } & (
  | { readonly cell: (shard: number) => ReactNode }
  | { readonly whole: ReactNode }
);

function titled(title: ReactNode, more = ""): ReactNode {
  return (
    <>
      <strong className={more === "" ? "two-lines" : "one-line block"}>{title}</strong>{" "}
      <span className="quiet">{more}</span>
    </>
  );
}

function deathAside({ machines, zone, fates }: Death, mending: Mending | undefined): Aside {
  const cell = (shard: number) => <FateText fate={fates[shard]} outlook={mending?.outlooks[shard]} />;
  const dies = zone === undefined ? `${list(machines.map(machineName))} dies` : `zone ${zone} goes dark`;
  return { name: "death", head: titled(`If ${dies}`), cell };
}

function planAside({ config }: StoreFrame, plan: MachinePlan): Aside {
  const whole = <HowMuchMoves plan={plan} placement={config.placement} />;
  const question = (
    <>
      How much<span className="shards-more"> moves</span>?
    </>
  );
  return { name: "plan", head: titled(question, `copies of ${plan.copies}`), whole };
}

function savesAside({ shards }: StoreFrame, asked: number): Aside {
  const saved = shards.reduce((sum, { savedLately }) => sum + savedLately, 0);
  return { name: "saves", head: titled("Saves", "a second"), whole: <SavesKeptUp asked={asked} saved={saved} /> };
}

/** A column for each search, all on one scale. `before` is an earlier search that stands beside the newest one. */
function searchAsides({ shards }: StoreFrame, before?: MergedAnswer, now?: MergedAnswer): readonly Aside[] {
  const longest = Math.max(1, ...[before, now].map((one) => (one === undefined ? 0 : one.endedAt - one.askedAt)));
  const column = (name: string, answer: MergedAnswer | undefined): Aside => ({
    name,
    head: before === undefined ? <SearchHead answer={answer} /> : <ComparedHead when={name} answer={answer} />,
    cell: (shard) =>
      answer && <SearchPart shard={shard} copies={shards[shard]?.copies ?? []} answer={answer} longest={longest} />,
  });
  return before === undefined ? [column("Now", now)] : [column("Before", before), column("Now", now)];
}

function asideCell(aside: Aside, shard: number, rows: number): ReactNode {
  if ("whole" in aside && shard > 0) return null;
  return (
    <td key={aside.name} className="shards-part" rowSpan={"whole" in aside ? rows : undefined}>
      {"whole" in aside ? aside.whole : aside.cell(shard)}
    </td>
  );
}

export default function ShardGrid() {
  const services = useServices();
  const store = useView((state) => state.store);
  const config = useView((state) => state.config);
  const shops = useView((state) => state.clients);
  const supposed = useView((state) => state.supposed);
  const { isHidden, dying, lookedAt, hasTwoSearches, hidesMoved } = useLessonMarks();
  const isSearching = useView((state) => ownSearch(state) !== undefined);
  const answer = useShownAnswer();
  const field = useRef<HTMLElement>(null);
  const table = useRef<HTMLTableElement>(null);
  useOneStop(table);
  const [foot, footHeight] = useFootHeight();
  const plan = store && config && machinePlanOf(store, config, supposed);
  const rows = store?.shards.length ?? 0;
  const columns = (store?.machines.length ?? 0) + (plan?.joins === true ? 1 : 0);
  useMessages(field, store !== undefined);
  const states = store?.machines.map(({ id, isUp, isLeaving }) => `${id} ${isUp} ${isLeaving}`).join();
  // biome-ignore lint/correctness/useExhaustiveDependencies(states): a considered change ends when machines really change
  useEffect(() => () => services.store.setState({ supposed: undefined }), [services, states]);
  const death = useMemo(
    () => (store === undefined || config === undefined ? undefined : deathOf(store, config.cluster, shops, supposed)),
    [store, config, shops, supposed],
  );
  if (store === undefined || config === undefined) return null;
  const standing = machinesOf(store);
  const machines = [...standing.map(({ id }) => id), ...(plan?.joins === true ? [plan.machine] : [])];
  const moves = plan?.moves ?? (isHidden ? [] : store.moves);
  const isSupposing = death !== undefined || plan !== undefined;
  const showsWork = standing.some(({ busy }) => busy > 0);
  const troubles = isHidden ? undefined : troublesOf(store, config.cluster, shops);
  const moved = isHidden || hidesMoved || isSupposing ? [] : sinceLastCommand(store, store.arrived);
  const heals = healingTime({ ...config, shards: store.config }) !== undefined;
  const mending = death && mendingAfter(store, config, death.machines);
  const kept = mending?.newCopies ?? plan?.takes ?? (isHidden ? [] : store.missing);
  const rebuilt = isHidden || isSupposing ? [] : sinceLastCommand(store, store.rebuilt);
  const marked = death?.machines ?? (plan === undefined ? [] : [plan.machine]);
  const hasSecond = death !== undefined && death.zone === undefined;
  const { lastLacking } = store;
  const before = hasTwoSearches && !isSupposing && lastLacking?.number !== answer?.number ? lastLacking : undefined;
  // The question is about the next search, and the last one would be taken for it.
  const now = isSupposing || (isHidden && before !== undefined) ? undefined : answer;
  const { writesPerSecond, searchesPerSecond } = config.workload;
  const onlySaves = answer === undefined && !isSearching && searchesPerSecond === 0 && writesPerSecond > 0;
  const single = (death && deathAside(death, mending)) ?? (plan && planAside(store, plan));
  const asides = single
    ? [single]
    : onlySaves
      ? [savesAside(store, writesPerSecond)]
      : searchAsides(store, before, now);
  const sides = storeSides(store);
  const sideOf = (id: MachineId) => sides.findIndex((side) => side.includes(id));
  return (
    <section
      ref={field}
      className="shards scrolls"
      style={{ "--rows": rows, "--columns": columns, "--foot-height": `${footHeight}px` } as CSSProperties}
      aria-label="Shards and machines"
      data-supposing={hasSecond ? "" : undefined}
      data-zoned={store.config.zones === undefined ? undefined : ""}
      data-working={showsWork ? "" : undefined}
      data-compared={before === undefined ? undefined : ""}
      onKeyDown={moveInGrid}
    >
      <table ref={table} className="shards-table wide relative">
        <caption className="only-read">
          A row is a shard, a column a machine. Arrow keys go from shard to shard and from machine to machine.
        </caption>
        <thead>
          {store.config.zones === undefined ? null : (
            <ZoneRow
              store={store}
              config={plan?.config ?? store.config}
              machines={machines}
              asides={asides.map(({ name }) => name)}
              supposed={isSupposing ? supposed : undefined}
            />
          )}
          <tr>
            <td />
            {standing.map((machine, at) => {
              const { id, isUp } = machine;
              const next = standing[at + 1]?.id;
              return (
                <th
                  key={id}
                  scope="col"
                  className="shards-column"
                  data-down={isUp ? undefined : ""}
                  data-supposed={marked.includes(id) ? "" : undefined}
                  data-looked={lookedAt(id)}
                  data-wall={next !== undefined && sideOf(id) !== sideOf(next) ? "" : undefined}
                >
                  <MachineHead
                    machine={{
                      ...machine,
                      leads: machine.leads.filter((shard) => troubles?.[shard]?.works !== false),
                    }}
                    isCutOff={sideOf(id) > 0}
                    isDying={dying.includes(id)}
                    isHidden={isHidden}
                    square={showsWork ? squareSize(store) : undefined}
                    supposed={isSupposing ? supposed : undefined}
                  />
                  {next === undefined || sides.length > 1 ? null : <CutHere after={id} />}
                </th>
              );
            })}
            {plan?.joins === true ? (
              <th scope="col" className="shards-column to-middle" data-supposed="">
                <strong className="large bold block unbroken">new</strong> <span className="if-room">if it joins</span>
              </th>
            ) : null}
            {asides.map(({ name, head }) => (
              <th key={name} scope="col" className="shards-part">
                {head}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {store.shards.map((frame, shard) => (
            <ShardRow
              key={shardName(shard)}
              shard={shard}
              frame={frame}
              machines={machines}
              answer={now}
              trouble={troubles?.[shard]}
              supposedDead={death?.machines ?? []}
              isPlanned={plan !== undefined}
              moves={moves.filter((move) => move.shard === shard)}
              healing={
                heals
                  ? {
                      rebuild: store.rebuilds.find((one) => one.shard === shard),
                      kept: kept.flatMap((one) => (one.shard === shard ? (one.to ?? []) : [])),
                      fresh: rebuilt.filter((one) => one.shard === shard).map(({ copy }) => copy),
                    }
                  : undefined
              }
              moved={moved.filter((move) => move.shard === shard)}
            >
              {asides.map((aside) => asideCell(aside, shard, rows))}
            </ShardRow>
          ))}
        </tbody>
        {!hasSecond ? null : (
          <tfoot>
            <SecondDeath death={death} machines={machines} />
          </tfoot>
        )}
      </table>
      <GridFoot
        ref={foot}
        store={store}
        supposed={isSupposing ? supposed?.what : undefined}
        answers={[before ?? [], now ?? []].flat()}
        isCompared={before !== undefined}
        hasNewCopies={kept.some(({ to }) => to !== undefined)}
        hasMoved={moved.length > 0}
      />
    </section>
  );
}
