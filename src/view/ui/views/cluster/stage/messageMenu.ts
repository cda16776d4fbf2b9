/** Menu entries that inspect or drop the messages in flight, or that drop, delay or duplicate a link's next one. */

import { formatDuration } from "../../../../../base/formatTime.ts";
import type { Address } from "../../../../../base/ids.ts";
import { type Micros, micros, millis, seconds } from "../../../../../base/units.ts";
import type { Command, NextMessage } from "../../../../../model/protocol/commands.ts";
import type { Frame, MessageFrame } from "../../../../../model/protocol/frame.ts";
import type { CommandOutcome } from "../../../../../model/protocol/session.ts";
import { dispatchCommand, tryCommand } from "../../../../controllers/dispatchCommand.ts";
import { openInspector } from "../../../../controllers/inspection/inspector.ts";
import { pauseRun } from "../../../../controllers/timeline/playback.ts";
import { isInFlight } from "../../../../layout/network/messagePositions.ts";
import { displayName } from "../../../../names/shownNames.ts";
import { identifyMessage } from "../../../../store/inspection/inspectorPanel.ts";
import { MESSAGE_GLYPHS } from "../../../drawing/figures/messageShapes.ts";
import { isEmbedded } from "../../../shared/browser/embedUrl.ts";
import type { AppServices } from "../../../shared/hooks/appContext.ts";
import { createCommandAction, type MenuEntry, type MenuGroup } from "./menuEntry.ts";

export type MessageAction = Extract<Command, { kind: "message" }>["action"];

export const MESSAGE_DELAYS: readonly Micros[] = [millis(20), millis(100), seconds(1)];

/** How long to wait for a message on the link before giving up with a notification. */
const MAX_WAIT_FRAMES = 120;

const MAX_LISTED_MESSAGES = 12;

/** Entries that drop, delay or duplicate a message. `perform` returns the function that executes an action. */
function actionEntries(
  id: string,
  perform: (action: MessageAction) => NonNullable<MenuEntry["perform"]>,
): readonly MenuEntry[] {
  const entry = (name: string, key: string, action: MessageAction): MenuEntry => ({
    id: `${id}-${key}`,
    name,
    perform: perform(action),
  });
  return [
    entry("Drop", "drop", { kind: "drop" }),
    ...MESSAGE_DELAYS.map((delay) =>
      entry(`Delay by ${formatDuration(delay)}`, `delay${delay}`, { kind: "delay", by: delay }),
    ),
    entry("Duplicate", "duplicate", { kind: "duplicate" }),
  ];
}

/** An embedded page has no inspector, so its menu has the inspector's actions. */
function chooseMessageAction(flight: MessageFrame): Pick<MenuEntry, "choices" | "perform"> {
  if (!isEmbedded()) return { perform: (services) => openInspector(services, identifyMessage(flight)) };
  const { id } = flight;
  return {
    choices: actionEntries(`flight-${id}`, (action) => createCommandAction([{ kind: "message", flight: id, action }])),
  };
}

/** A message in words: "vote request r1 → r2, 4 ms to go". */
function describeMessage({ shape, from, to, deliverAt }: MessageFrame, now: Micros): string {
  const remainingText = formatDuration(micros(Math.max(0, deliverAt - now)));
  return `${MESSAGE_GLYPHS[shape].name} ${displayName(from)} → ${displayName(to)}, ${remainingText} to go`;
}

/** Messages on their way between `a` and `b`, in the order of arrival. */
function listMessagesBetween({ flights, virtualNow }: Frame, a: Address, b: Address): readonly MessageFrame[] {
  return flights
    .filter(({ from, to }) => (from === a && to === b) || (from === b && to === a))
    .filter((flight) => flight.lostAt === undefined && isInFlight(flight, virtualNow))
    .sort((first, second) => first.deliverAt - second.deliverAt);
}

/**
 * Menu entries for the messages of a link: the next message in each direction and, while time is paused, every message
 * on its way.
 */
export function linkMessageEntries(a: Address, b: Address, frame: Frame | undefined): MenuGroup {
  const entries: MenuEntry[] = [];
  if (frame?.isPlaying === true) {
    entries.push({ id: "pauseForMessage", name: "Pause to choose a message", perform: pauseRun });
  } else if (frame !== undefined) {
    const flights = listMessagesBetween(frame, a, b).slice(0, MAX_LISTED_MESSAGES);
    entries.push({
      id: "messages",
      name: `Messages in flight: ${flights.length === 0 ? "none" : flights.length}`,
      choices: flights.map((flight) => ({
        id: `flight-${flight.id}`,
        name: describeMessage(flight, frame.virtualNow),
        ...chooseMessageAction(flight),
      })),
    });
  }
  for (const [from, to] of [
    [a, b],
    [b, a],
  ] as const) {
    entries.push({
      id: `next-${from}`,
      name: `Next message ${displayName(from)} → ${displayName(to)}`,
      choices: actionEntries(
        `next-${from}`,
        (action) => (services) =>
          applyToNextMessage(services, { kind: "nextMessage", from, to, of: undefined, action }),
      ),
    });
  }
  return entries;
}

/** A crash does not recall the messages that have left, whereas textbook figures often assume that they are lost. */
export function dropSentMessagesEntries(sender: Address, frame: Frame | undefined): MenuGroup {
  const dropCommands = (frame?.isPlaying === false ? frame.flights : [])
    .filter(({ from, lostAt }) => from === sender && lostAt === undefined)
    .map(({ id }): Command => ({ kind: "message", flight: id, action: { kind: "drop" } }));
  const name = "Drop its messages";
  const [first, ...extraCommands] = dropCommands;
  if (first === undefined) return [];
  const perform = (services: AppServices): Promise<unknown> =>
    dispatchCommand(services, first, { extraCommands, name });
  return [{ id: "dropSent", name, note: `${dropCommands.length} still in flight`, perform }];
}

/** Retries the command every frame until a message is in flight. While paused, it only tries once. */
async function applyToNextMessage(services: AppServices, command: NextMessage): Promise<void> {
  const { frames, store } = services;
  const submit = () => tryCommand(services, command);
  let outcome = await submit();
  for (
    let attempts = 1;
    attempts < MAX_WAIT_FRAMES && foundNoMessage(outcome) && frames.latest?.isPlaying === true;
    attempts += 1
  ) {
    await nextFrame(services);
    outcome = await submit();
  }
  if (outcome?.isAccepted === false) store.getState().notify(outcome.problem.message);
}

function foundNoMessage(outcome: CommandOutcome | undefined): boolean {
  return outcome?.isAccepted === false && outcome.problem.field === "flight";
}

function nextFrame({ frames }: AppServices): Promise<void> {
  return new Promise((resolve) => {
    // A new listener immediately gets the current frame, but the next one is needed.
    const previousFrame = frames.latest;
    const stop = frames.subscribe((frame) => {
      if (frame === previousFrame) return;
      stop();
      resolve();
    });
  });
}
