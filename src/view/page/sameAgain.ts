/** Repeats a cut or kill with other settings, from the instant before it. The present run is kept as a branch. */
import { replicaIds } from "../../base/ids.ts";
import { type Micros, seconds, ZERO } from "../../base/units.ts";
import type { Command, TimedCommand } from "../../model/protocol/commands.ts";
import { isLoaded } from "../../model/protocol/dataset.ts";
import type { Drag } from "../../model/protocol/scene.ts";
import type { RunInputs } from "../../model/protocol/session.ts";
import type { DragChoice } from "../store/dragging.ts";
import type { RunFacts } from "../store/runFacts.ts";
import type { DragOffer } from "./dragNumbers.ts";
import { otherRate, playLive, REAL_SPEED } from "./realSpeed.ts";
import { retellRun } from "./runChanges.ts";
import type { AppServices } from "./services.ts";

const CAUSES: ReadonlySet<string> = new Set<Command["kind"]>(["partition", "isolate", "cut", "crash"]);

/** True when a person, not the script, gave this command, and it cuts the network or kills a replica. */
function isCause({ command, script }: TimedCommand): boolean {
  return script !== true && CAUSES.has(command.kind === "aimed" ? command.verb.kind : command.kind);
}

function waitingFor(copies: number, { cluster }: RunInputs["config"]): readonly Command[] {
  return [
    { kind: "setMode", mode: "quorum" },
    { kind: "setQuorum", writeQuorum: copies, readQuorum: cluster.readQuorum },
  ];
}

/** The run in which writes wait for `copies` copies since the cut or kill at `at`; undefined if there was none. */
export function withCopies(inputs: RunInputs, at: Micros, copies: number): RunInputs | undefined {
  const { commands, config } = inputs;
  const place = commands.findLastIndex((timed) => timed.at === at && isCause(timed));
  const cause = commands[place];
  if (cause === undefined) return undefined;
  const settings = waitingFor(copies, config);
  return {
    ...inputs,
    commands: [
      ...commands.slice(0, place),
      ...settings.map((command) => ({ at, command })),
      cause,
      ...commands.slice(place + 1).filter(({ script }) => script === true),
    ],
  };
}

/** The run in which writes wait for `copies` copies from the last choice of that before `at`. All else happens as it did. */
function asIfWaiting(inputs: RunInputs, at: Micros, copies: number): RunInputs {
  const { commands, config } = inputs;
  const isChoice = ({ command }: TimedCommand) => command.kind === "setMode" || command.kind === "setQuorum";
  const place = commands.findLastIndex((timed) => timed.at <= at && isChoice(timed));
  const settings = waitingFor(copies, config).map((command) => ({ at: commands[place]?.at ?? ZERO, command }));
  return { ...inputs, commands: commands.toSpliced(place + 1, 0, ...settings) };
}

/** Latest instant of a run that is computed again for each number of copies. */
const LONGEST_DRAGGED = seconds(300);

/** The drag of the copies that writes waited for before the cut or kill at `cause`; undefined where none can be offered. */
export function copiesOffer(facts: RunFacts, cause: Micros): DragOffer | undefined {
  const { config, verdicts, virtualNow: now, group, store } = facts;
  const start = verdicts.find(({ name }) => name === "AcknowledgedWritesKept")?.needed;
  // With other members the same number of copies means something else.
  if (config === undefined || start === undefined || (group ?? store) !== undefined || now > LONGEST_DRAGGED)
    return undefined;
  // Each run would need the loaded vectors once more.
  if (isLoaded(config.workload.dataset)) return undefined;
  const values = replicaIds(config.cluster.replicaCount).map((_, at) => at + 1);
  const drag: Drag = {
    say: `What if it had waited for {copies} of ${values.length} copies?`,
    numbers: [{ name: "copies", label: "Copies that “saved” waits for", unit: "", values, start }],
    after: "Lost changes: {lost}. Saved ones: {saved}.",
    results: (["saved", "lost"] as const).map((of) => ({ name: of, measure: { of } })),
  };
  const inputsOf = (open: RunInputs, [place = 0]: DragChoice) =>
    place + 1 === start ? open : asIfWaiting(open, cause, place + 1);
  return { drag, from: ZERO, until: now, end: now, inputsOf };
}

/** Repeats the cut or kill at the instant `at`, but with writes that wait for `copies` copies. */
export async function repeatFaultWithCopies(services: AppServices, at: Micros, copies: number): Promise<void> {
  await retellRun(services, (before) => {
    const inputs = withCopies(before, at, copies);
    if (inputs === undefined) return "Nothing was cut or killed then that could be done again.";
    const rate = otherRate(services);
    return {
      inputs,
      at,
      name: `The same with ${copies} copies`,
      tellsAnew: true,
      rate,
      says: (kept) => `The earlier run is kept as “${kept}”.${rate === undefined ? "" : ` ${REAL_SPEED}`}`,
      afterwards: () => playLive(services),
    };
  });
}
