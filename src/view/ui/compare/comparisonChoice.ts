/** Converts the choices of a person to a request for a comparison. */
import { type ClientId, nameOf, type ReplicaId } from "../../../base/ids.ts";
import { after, earlier, later, type Micros, micros, seconds, toSeconds, ZERO } from "../../../base/units.ts";
import { withCapital } from "../../../base/wording.ts";
import { killOf, type TimedCommand } from "../../../model/protocol/commands.ts";
import type { ComparedSettings, ComparisonOrder } from "../../../model/protocol/comparison.ts";
import { type ClusterConfig, kindOfCluster } from "../../../model/protocol/config.ts";
import type { RunInputs } from "../../../model/protocol/session.ts";
import type { Branch, BranchName } from "../../store/viewStore.ts";
import { numberWord, servers } from "../../words/wording.ts";
import { COMPARED_KINDS, type Trouble, type TroubleChoice } from "./comparedKinds.ts";

/** The compared runs: several modes from the playhead on, several modes from the beginning, or two branches. */
export type Basis = "here" | "beginning" | "branches";

/** The lengths of the compared time that a person can choose, in virtual seconds. */
export const SPANS = [
  { value: "10", label: "10 s" },
  { value: "20", label: "20 s" },
  { value: "30", label: "30 s" },
  { value: "60", label: "1 minute" },
  { value: "300", label: "5 minutes" },
  { value: "1800", label: "30 minutes" },
  { value: "3600", label: "1 hour" },
] as const;

export type SpanChoice = (typeof SPANS)[number]["value"];

/** The usual length of a comparison in virtual seconds, which is enough for a fault, an election and their effects. */
export const USUAL_SPAN: SpanChoice = "20";
/** The shortest time span from the beginning of a run, in virtual seconds. */
const WHOLE = 60;

/** The faults that can be added to the open run; empty while it has no leader that could fail. */
export function troublesFor({ cluster, leader }: OpenRun): readonly TroubleChoice[] {
  return COMPARED_KINDS[kindOfCluster(cluster)].troubles(leader);
}

/** The fault that is added by default. Without a fault, a mode that waits for no copies always looks best. */
export function usualTrouble(open: OpenRun): Trouble {
  return troublesFor(open).at(-1)?.value ?? "none";
}

/** The open run as it was when the comparison began. */
export interface OpenRun {
  readonly cluster: ClusterConfig;
  readonly leader: ReplicaId | undefined;
  readonly replicas: readonly ReplicaId[];
  /** The clients that would be cut off together with the leader. */
  readonly clients: readonly ClientId[];
  readonly inputs: RunInputs;
  readonly at: Micros;
  readonly end: Micros;
}

/** The shortest of the offered time spans that covers the run from its beginning, but at least a minute. */
export function wholeSpan({ end }: OpenRun): SpanChoice {
  const holds = (value: SpanChoice) => seconds(Number(value)) >= later(end, seconds(WHOLE));
  return SPANS.find(({ value }) => holds(value))?.value ?? "3600";
}

/** Virtual time from the playhead to a fault, from a leader's isolation to its crash, and from there to its restart. */
const TROUBLE_AFTER = seconds(2);
const CUT_OFF_FOR = seconds(2);
const DOWN_FOR = seconds(10);

/** Commands that crash the leader of each run, or else the replica that took its last write, and restart it later. */
function outageOfLeader({ commands }: RunInputs, at: Micros): readonly TimedCommand[] {
  const labels = commands.map(({ command }) => (command.kind === "aimed" ? command.label : 0));
  const label = Math.max(0, ...labels) + 1;
  return [
    { at, command: { kind: "aimed", aim: "leader", label, verb: { kind: "crash", silent: false } } },
    { at: after(at, DOWN_FOR), command: { kind: "aimed", aim: "same", label, verb: { kind: "restart" } } },
  ];
}

/** The commands of a fault. A leader is cut off together with a client, whose writes may then be lost. */
function troubleCommands(open: OpenRun, trouble: Trouble): readonly TimedCommand[] {
  const { leader, replicas, clients, at } = open;
  const begins = after(at, TROUBLE_AFTER);
  if (trouble === "none" || !troublesFor(open).some(({ value }) => value === trouble)) return [];
  if (leader === undefined) return outageOfLeader(open.inputs, begins);
  const dies = trouble === "crash" ? begins : after(begins, CUT_OFF_FOR);
  const crash: TimedCommand = { at: dies, command: killOf(leader) };
  const restart: TimedCommand = { at: after(dies, DOWN_FOR), command: { kind: "restart", replicaId: leader } };
  if (trouble === "crash") return [crash, restart];
  const groups = [[leader, ...clients], replicas.filter((id) => id !== leader)];
  return [
    { at: begins, command: { kind: "partition", groups } },
    crash,
    { at: dies, command: { kind: "heal" } },
    restart,
  ];
}

/** Sentences about a fault that is added to every run, in which `down` replicas of the open run were down already. */
export function troubleSentences({ cluster, leader }: OpenRun, trouble: Trouble, down: number): readonly string[] {
  if (trouble === "none") return [];
  const who = leader === undefined ? "one server" : `${nameOf(leader)}, the leader,`;
  const how = trouble === "darkSite" ? "was cut off with a shop, and then died" : "died";
  const together = `${withCapital(numberWord(down + 1))} of ${servers(cluster.replicaCount)} were down then.`;
  return [`In each store ${who} ${how} for ${toSeconds(DOWN_FOR)} s.`, ...(down === 0 ? [] : [together])];
}

function withTrouble(open: OpenRun, trouble: Trouble): RunInputs {
  const commands = [...open.inputs.commands, ...troubleCommands(open, trouble)];
  return { ...open.inputs, commands: commands.sort((a, b) => a.at - b.at) };
}

/** The request to compare the open run under several settings, from the playhead or from the beginning on. */
export function settingsOrder(
  open: OpenRun,
  columns: readonly ComparedSettings[],
  since: "here" | "beginning",
  span: SpanChoice,
  trouble: Trouble = "none",
): ComparisonOrder {
  const from = since === "here" ? open.at : ZERO;
  const inputs = since === "here" ? withTrouble(open, trouble) : open.inputs;
  return { kind: "settings", columns, inputs, since, from, to: after(from, seconds(Number(span))) };
}

/** The first instant at which two runs have different commands; undefined if all their commands are the same. */
export function partingInstant(one: RunInputs, other: RunInputs): Micros | undefined {
  const [longer, shorter] = [one.commands, other.commands].sort((a, b) => b.length - a.length);
  const parted = longer?.findIndex((command, at) => JSON.stringify(command) !== JSON.stringify(shorter?.[at])) ?? -1;
  const [a, b] = [longer?.[parted], shorter?.[parted]];
  return a && earlier(a.at, b?.at ?? a.at);
}

/** Virtual time before two branches separate that is also shown, so that a person sees that they were equal. */
const LEAD = seconds(1);

/** The request to compare the open run with a branch, from shortly before the two separate. */
export function branchesOrder(open: OpenRun, current: BranchName, branch: Branch, span: SpanChoice): ComparisonOrder {
  const parting = partingInstant(open.inputs, branch.inputs) ?? ZERO;
  const from = later(ZERO, micros(parting - LEAD));
  return {
    kind: "runs",
    runs: [
      { name: current.name, inputs: open.inputs },
      { name: branch.name, inputs: branch.inputs },
    ],
    from,
    to: after(from, seconds(Number(span))),
  };
}
