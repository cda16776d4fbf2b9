// Checks the controller's part in chronicles and in the diagrams that are drawn from them.
import { expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { CONTROLLER, nameOf } from "../../../../src/base/ids.ts";
import { seconds } from "../../../../src/base/units.ts";
import { ShivizWriter } from "../../../../src/view/layout/events/shivizLog.ts";
import { extractMessageSequence } from "../../../../src/view/narration/messageDiagram/messageSequence.ts";
import { chronicleOf, controllerInputs } from "../../../support/controllerChronicles.ts";
import { drawChronicle } from "../../../support/diagramStories.ts";

const inputs = controllerInputs([
  { at: "1s", do: "crashController", for: "1s" },
  { at: "2.5s", do: "pauseController", for: "500ms" },
  { at: "3.5s", do: "crash", replica: "r1" },
]);
const chronicle = chronicleOf(inputs);
const steps = chronicle.events.filter(({ actor }) => actor === CONTROLLER);

it("ties every message of the controller to one of its events, or to its crash", () => {
  const { events, messages } = chronicle;
  const ids = new Set<number | undefined>(steps.map(({ id }) => id));
  expect(new Set(events.map(({ id }) => id)).size).toBe(events.length);
  expect(messages.filter(({ from, sentIn }) => from === CONTROLLER && !ids.has(sentIn))).toEqual([]);
  const pings = messages.filter(({ to, arrivesAt }) => to === CONTROLLER && arrivesAt < chronicle.to);
  expect(pings.filter(({ arrivedIn, lost }) => !ids.has(arrivedIn ?? lost?.causedBy))).toEqual([]);
  expect(new Set(pings.flatMap(({ lost }) => lost?.reason ?? []))).toEqual(new Set(["down"]));
});

it("attributes no message to another sender's event, not even a killed replica's refusal", () => {
  const senders = new Map(chronicle.events.map(({ id, actor }) => [id, actor]));
  expect(chronicle.messages.filter(({ from, sentIn = 0 }) => senders.get(sentIn) !== from)).toEqual([]);
});

it("draws and labels decisions, but not routine pings", () => {
  const rows = drawChronicle(chronicle, inputs, 10_000).steps.filter(({ actor }) => actor === CONTROLLER);
  expect(rows.map(({ note }) => note)).toEqual(["r1 has missed its pings, appoints r2", "in sync: r2"]);
});

it("draws the controller's outages, wherever the chronicle begins", () => {
  const outline = ({ from, initialStatus, events }: typeof chronicle) =>
    [{ at: from, status: initialStatus }, ...events]
      .flatMap(({ at, status }) => (status === undefined ? [] : { at, state: status.members[0]?.state }))
      .filter(({ state }, index, all) => state !== all[index - 1]?.state)
      .map(({ at, state }) => `${at / 1e6} ${state}`);
  expect(outline(chronicleOf(inputs, seconds(5), seconds(1.5)))).toEqual(["1.5 down", "2 up", "2.5 paused", "3 up"]);
  expect(outline(chronicle)).toEqual(["0 up", "1 down", "2 up", "2.5 paused", "3 up"]);
  const { columns } = drawChronicle(chronicle, inputs, 10_000);
  expect(columns.map(({ name }) => name).slice(0, 4)).toEqual(["c1", "r1", "r2", "controller"]);
});

it("gives the controller a vector clock in the ShiViz log", () => {
  const log = new ShivizWriter(() => "event").next(chronicle.events, chronicle.messages);
  expect(log).toMatch(/^controller \{.*"r1":/m);
  expect(log).toMatch(/^r1 \{.*"controller":/m);
});

it("shows an appointment in a lesson's message diagram, and a write without pings", () => {
  const { messages, labels } = assertDefined(extractMessageSequence(chronicle), "a sequence");
  expect(messages.map(({ id, to }) => `${nameOf(to)}: ${labels?.get(id)}`)).toEqual([
    "controller: ping",
    "r2: appoints r2",
  ]);
  const write = assertDefined(extractMessageSequence(chronicleOf(inputs, seconds(1))), "a sequence");
  expect(write.messages.filter(({ from, to }) => from === CONTROLLER || to === CONTROLLER)).toEqual([]);
});
