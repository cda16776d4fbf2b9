/** Creates a conflict: in three seconds the network is cut, each side writes a text for one shoe, and the cut ends. */
import { nameOf, type ReplicaId } from "../../base/ids.ts";
import { after, type Micros, millis, ZERO } from "../../base/units.ts";
import { commandsOfButton } from "../../data/scenarios/buttons.ts";
import { bringWords } from "../../data/words/wordTable.ts";
import type { TimedCommand } from "../../model/protocol/commands.ts";
import type { RunConfig } from "../../model/protocol/config.ts";
import type { FileActions } from "../../model/protocol/scene.ts";
import type { RunInputs } from "../../model/protocol/session.ts";
import type { ClientSummary } from "../store/runFacts.ts";
import { SHOE } from "../words/shoe.ts";
import { otherRate, playLive } from "./realSpeed.ts";
import { retellRun } from "./runChanges.ts";
import type { AppServices } from "./services.ts";

/** Two shops on different sides of a cut, each with a replica beside it. */
interface Sides {
  readonly cutOff: readonly ReplicaId[];
  readonly shops: readonly [inside: ClientSummary, outside: ClientSummary];
}

/** Two sides that can write one item during a cut: the last region, or the last replica with a shop, and all others. */
function writingSides({ cluster }: RunConfig, clients: readonly ClientSummary[]): Sides | undefined {
  const region = cluster.regions.length > 1 ? cluster.regions.at(-1)?.replicas : undefined;
  const last = clients.map(({ home }) => home).sort((a, b) => b - a)[0];
  const cutOff = region ?? (last === undefined ? [] : [last]);
  const inside = clients.find(({ home }) => cutOff.includes(home));
  const outside = clients.find(({ home }) => !cutOff.includes(home));
  return inside === undefined || outside === undefined ? undefined : { cutOff, shops: [inside, outside] };
}

/** The run with the cut, both texts and the end of the cut from `at` on. The script continues meanwhile. */
function withTwoTexts(inputs: RunInputs, at: Micros, { cutOff, shops: [inside, outside] }: Sides): RunInputs {
  const write = ({ clientId }: ClientSummary, { name, text }: (typeof SHOE.texts)[number]) => ({
    do: "write",
    client: nameOf(clientId),
    id: SHOE.id,
    name,
    text,
  });
  const actions: readonly (readonly [Micros, FileActions[number]])[] = [
    [ZERO, { do: "partition", groups: [cutOff.map(nameOf)] }],
    [ZERO, write(outside, SHOE.texts[0])],
    [millis(1_500), write(inside, SHOE.texts[1])],
    [millis(3_000), { do: "heal" }],
  ];
  const own = actions.flatMap(([wait, action]) =>
    commandsOfButton([action], inputs.config).map((command): TimedCommand => ({ at: after(at, wait), command })),
  );
  const before = inputs.commands.filter((timed) => timed.at <= at);
  const script = inputs.commands.filter((timed) => timed.at > at && timed.script === true);
  return { ...inputs, commands: [...before, ...[...own, ...script].sort((a, b) => a.at - b.at)] };
}

/** Cuts the network for three seconds from now on, while a shop on each side writes another text for one shoe. */
export async function writeTwice(services: AppServices): Promise<void> {
  await retellRun(
    services,
    (before, now) => {
      const { clients, showPicture } = services.store.getState();
      const sides = writingSides(before.config, clients);
      if (sides === undefined) return "That takes a shop on either side of a cut.";
      return {
        inputs: withTwoTexts(before, now, sides),
        name: "One shoe, two texts",
        rate: otherRate(services),
        says: () => "One shoe is changed on both sides of a cut of three seconds.",
        afterwards: () => {
          showPicture("stage");
          return playLive(services);
        },
      };
    },
    // In a shop that embeds by meaning, new texts need the table of word vectors.
    bringWords,
  );
}
