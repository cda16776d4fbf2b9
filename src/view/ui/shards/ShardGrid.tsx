/** The picture of all shards, a table for screen readers too: a row is a shard, a column a machine. */
import "./shards.css";
import { type KeyboardEvent, useEffect, useLayoutEffect, useMemo, useRef } from "react";
import { type MachineId, machineName, shardName } from "../../../model/protocol/shards.ts";
import { giveCommand } from "../../page/giveCommand.ts";
import { isAsking, isTaught, playOf } from "../../store/course.ts";
import type { Supposed } from "../../store/interfaceState.ts";
import { kindWordsOf } from "../../store/kindWords.ts";
import { machinesOf, storeSides, withClients } from "../../store/wholeStore.ts";
import { canJoin, machinePlanOf } from "../../words/storePlan.ts";
import { deathOf } from "../../words/storeScene.ts";
import { actionById } from "../actions.ts";
import { useServices, useView } from "../appContext.ts";
import { useOneStop } from "../controls/useOneStop.ts";
import { lookOf } from "../course/CoursePins.tsx";
import { isFramed } from "../framed.ts";
import { keyLabel, performAction } from "../performAction.ts";
import { MachineHead } from "./MachineHead.tsx";
import { supposing } from "./machineEntries.ts";
import { RowMessages } from "./rowMessages.ts";
import { SearchHead } from "./SearchPart.tsx";
import { ShardRow } from "./ShardRow.tsx";
import { SecondDeath } from "./Supposed.tsx";
import { useShownAnswer } from "./useShownAnswer.ts";

/** Moves the focus with the arrow keys: up and down between the names of shards, left and right between machines. */
function moveInGrid(event: KeyboardEvent<HTMLElement>): void {
  const { target, currentTarget, altKey, ctrlKey, metaKey } = event;
  // React also passes on the keys of a machine's menu, although that is elsewhere on the page.
  if (!(target instanceof Node && currentTarget.contains(target)) || altKey || ctrlKey || metaKey) return;
  const keys: Readonly<Record<string, readonly [string, number]>> = {
    ArrowDown: [".shards-name", 1],
    ArrowUp: [".shards-name", -1],
    ArrowRight: [".shards-machine", 1],
    ArrowLeft: [".shards-machine", -1],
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

interface FootProps {
  readonly supposed: Supposed["what"] | undefined;
  readonly hasRoom: boolean;
}

function Foot({ supposed, hasRoom }: FootProps) {
  const services = useServices();
  const { copySign } = useView(kindWordsOf);
  const suppose = actionById("suppose");
  // During lessons and presentations the key means something else, and on an embedded page it does nothing.
  const hasKey = useView((state) => !(isFramed() || state.presents || isTaught(state)));
  const join = supposing(supposed === "joins" ? undefined : { what: "joins" });
  return (
    <div className="shards-foot row gap-4 wrap quiet fine pad-y-1">
      <button
        type="button"
        className="button"
        aria-pressed={supposed === "dies"}
        onClick={() => void performAction(suppose, services)}
      >
        What if one dies? {hasKey ? <kbd>{keyLabel(suppose?.key ?? "")}</kbd> : null}
      </button>
      {hasRoom ? (
        <button type="button" className="button" aria-pressed={supposed === "joins"} onClick={() => join(services)}>
          What if one joins?
        </button>
      ) : null}
      <ul className="line gap-4 wrap" aria-hidden="true">
        <li data-sign={copySign.sign}>{copySign.words}</li>
        {supposed === undefined ? <li data-sign="asked">asked by this search</li> : null}
        {supposed === "dies" || supposed === "leaves" ? <li>press another machine</li> : null}
      </ul>
    </div>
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

export default function ShardGrid() {
  const services = useServices();
  const store = useView((state) => state.store);
  const config = useView((state) => state.config);
  const supposed = useView((state) => state.supposed);
  const isHidden = useView(isAsking);
  const play = useView(playOf);
  const looked = play && lookOf(play);
  const answer = useShownAnswer();
  const field = useRef<HTMLElement>(null);
  const table = useRef<HTMLTableElement>(null);
  useOneStop(table);
  const plan = store && config && machinePlanOf(store, config, supposed);
  const rows = store?.shards.length ?? 0;
  const columns = (store?.machines.length ?? 0) + (plan?.joins === true ? 1 : 0);
  useLayoutEffect(() => {
    field.current?.style.setProperty("--rows", String(rows));
    field.current?.style.setProperty("--columns", String(columns));
  }, [rows, columns]);
  useMessages(field, store !== undefined);
  const states = store?.machines.map(({ id, isUp, isLeaving }) => `${id} ${isUp} ${isLeaving}`).join();
  // biome-ignore lint/correctness/useExhaustiveDependencies(states): a considered change ends when machines really change
  useEffect(() => () => services.store.setState({ supposed: undefined }), [services, states]);
  const death = useMemo(
    () => (store === undefined || config === undefined ? undefined : deathOf(store, config.cluster, supposed)),
    [store, config, supposed],
  );
  if (store === undefined) return null;
  const standing = machinesOf(store);
  const machines = [...standing.map(({ id }) => id), ...(plan?.joins === true ? [plan.machine] : [])];
  const moves = plan?.moves ?? (isHidden ? [] : store.moves);
  const isSupposing = death !== undefined || plan !== undefined;
  const showsWork = standing.some(({ busy }) => busy > 0);
  const sides = storeSides(store);
  const sideOf = (id: MachineId) => sides.findIndex((side) => side.includes(id));
  return (
    <section
      ref={field}
      className="shards scrolls"
      aria-label="Shards and machines"
      data-supposing={death === undefined ? undefined : ""}
      data-working={showsWork ? "" : undefined}
      onKeyDown={moveInGrid}
    >
      <table ref={table} className="shards-table small wide relative">
        <caption className="only-read">
          A row is a shard, a column a machine. Arrow keys go from shard to shard and from machine to machine.
        </caption>
        <thead>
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
                  data-supposed={(death ?? plan)?.machine === id ? "" : undefined}
                  data-looked={looked === id ? play?.step : undefined}
                  data-wall={next !== undefined && sideOf(id) !== sideOf(next) ? "" : undefined}
                >
                  <MachineHead
                    machine={machine}
                    isCutOff={sideOf(id) > 0}
                    showsWork={showsWork}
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
            <th scope="col" className="shards-part">
              {death !== undefined ? (
                <strong className="one-line block">If {machineName(death.machine)} dies</strong>
              ) : plan !== undefined ? (
                <>
                  <strong className="one-line block">How much moves?</strong>{" "}
                  <span className="quiet">copies of {plan.copies}</span>
                </>
              ) : (
                <SearchHead answer={answer} />
              )}
            </th>
          </tr>
        </thead>
        <tbody>
          {store.shards.map((frame, shard) => (
            <ShardRow
              key={shardName(shard)}
              shard={shard}
              frame={frame}
              machines={machines}
              answer={answer}
              death={death}
              plan={plan}
              moves={moves.filter((move) => move.shard === shard)}
            />
          ))}
        </tbody>
        {death === undefined ? null : (
          <tfoot>
            <SecondDeath death={death} machines={machines} />
          </tfoot>
        )}
      </table>
      <Foot supposed={isSupposing ? supposed?.what : undefined} hasRoom={canJoin(store)} />
    </section>
  );
}
