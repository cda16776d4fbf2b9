/** The results of a comparison in a sentence each: lost changes, the present faults, and all measures weighed. */
import { type Address, isClient } from "../../../base/ids.ts";
import { between, type Micros, toMillis, toSeconds } from "../../../base/units.ts";
import { withCapital } from "../../../base/wording.ts";
import { conclusion, riskOf } from "../../../data/conclusion.ts";
import type { ComparedRun, ComparisonOrder, PerColumn } from "../../../model/protocol/comparison.ts";
import type { Frame } from "../../../model/protocol/frame.ts";
import { count, list, names } from "../../store/format.ts";
import { votersAmong } from "../../store/roster.ts";
import { changes, isOrAre, servers } from "../../words/wording.ts";
import type { NamedRun } from "./runNames.ts";

/** A sentence about lost changes, such as "Asynchronous lost 4 saved changes, the others none." */
export function lossSentence(runs: readonly NamedRun[]): string {
  const losers = runs.filter(({ run }) => run.measures.lost > 0);
  const [first, ...more] = losers;
  if (first === undefined) return "No store lost a saved change.";
  const others = runs.filter((run) => !losers.includes(run));
  const [other] = others;
  const none = other === undefined ? [] : [`${others.length === 1 ? other.title : "the others"} none`];
  const counts = more.map(({ title, run }) => `${title} ${count(run.measures.lost)}`);
  return `${first.title} lost ${changes(first.run.measures.lost, "saved")}${[...counts, ...none].map((part) => `, ${part}`).join("")}.`;
}

/** The present fault of a run, as sentences from the most exact to the most general; empty if all is well. */
function faultWords({ groups, ...frame }: Frame): readonly string[] {
  const replicas = votersAmong(frame.replicas);
  const down = replicas.filter(({ alive }) => !alive).map(({ replicaId }) => replicaId);
  if (down.length > 0)
    return [names(down), withCapital(servers(down.length))].map((who) => `${who} ${isOrAre(down)} down.`);
  const named = new Set(groups.flat());
  const rest = replicas.map(({ replicaId }) => replicaId).filter((id) => !named.has(id));
  const [side = [], other = [], ...more] = [...groups, rest]
    .filter((members) => serversOf(members).length > 0)
    .sort((a, b) => serversOf(a).length - serversOf(b).length);
  const cutOff = serversOf(side);
  if (other.length === 0) return [];
  // Only a smaller side is cut off from the rest; with equal sides, or several, nobody can say which is the rest.
  if (more.length > 0 || cutOff.length === serversOf(other).length) return [CUT];
  const shops = side.length - cutOff.length;
  const withShop = shops === 0 ? "" : shops === 1 ? ", with a shop" : ", with shops";
  return [`${names(cutOff)} ${isOrAre(cutOff)} cut off${withShop}.`, CUT];
}

const CUT = "The network is cut.";

function serversOf(side: readonly Address[]): readonly Address[] {
  return side.filter((one) => !isClient(one));
}

/** The most exact sentence about faults that is true of all compared runs; undefined if there is nothing to say. */
export function troubleWords(order: ComparisonOrder, pictures: PerColumn<Frame>): string | undefined {
  const frames = pictures.filter((frame) => frame !== undefined);
  const [first = [], ...others] = frames.map(faultWords);
  const shared = first.find((words) => others.every((known) => known.includes(words)));
  if (shared !== undefined) return shared;
  if ([first, ...others].some(({ length }) => length > 0)) return "The faults differ from store to store.";
  const now = frames[0]?.virtualNow ?? order.from;
  const isBack =
    order.kind === "settings" &&
    order.inputs.commands.some(({ at, command }) => {
      const { kind } = command.kind === "aimed" ? command.verb : command;
      return kind === "restart" && at >= order.from && at <= now;
    });
  return isBack ? "All servers are up." : undefined;
}

/** Shortest time in milliseconds for which a change waited before a comparison, so that it needs an explanation. */
const LONG_WAIT = 1_000;

/** True if the run saved a change in the compared time that a shop had asked for long before it. */
function savedOldChanges({ points }: ComparedRun, from: Micros): boolean {
  return points.some(({ at, writeMs }) => writeMs !== null && writeMs - toMillis(between(from, at)) >= LONG_WAIT);
}

/** A sentence about runs that saved changes from before the compared time; empty if there are none. */
export function waitedWords(runs: readonly NamedRun[], from: Micros): string {
  const savers = runs.filter(({ run }) => savedOldChanges(run, from)).map(({ title }) => title);
  return savers.length === 0 ? "" : `${list(savers)} also saved changes that shops had asked for before.`;
}

/** The state of the open run with which a comparison from its present instant on begins, as sentences. */
export function beginningWords(frame: Frame): readonly string[] {
  const [fault] = faultWords(frame);
  const past = fault?.replace(" is ", " was ").replace(" are ", " were ").replace(/^The /, "the ");
  return [
    ...(past === undefined ? [] : [`The comparison began while ${past}`]),
    ...(frame.doomedWrites > 0 ? ["Changes that were lost before do not count."] : []),
  ];
}

/** One sentence about the compared runs, which agrees with the numbers in the table. */
export function conclusionOf(runs: readonly NamedRun[]): string {
  const outcomes = runs.map(({ title, run: { settings, voters, inputs, measures } }) => {
    const { acknowledged, lost, answers, stale, clientWriteP50, clientReadP50, unavailable } = measures;
    return {
      name: title,
      acknowledged,
      lost,
      answers,
      stale,
      writeP50: clientWriteP50,
      readP50: clientReadP50,
      unavailableSeconds: toSeconds(unavailable),
      risk: riskOf(settings, { ...inputs.config.cluster, replicaCount: voters }),
    };
  });
  return conclusion(outcomes, "in this span");
}
