// Checks the controller's part in chronicles and in the diagrams that are drawn from them.
import { expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { CONTROLLER, nameOf } from "../../../../src/base/ids.ts";
import { seconds } from "../../../../src/base/units.ts";
import { labelDecisions } from "../../../../src/view/layout/controller/decisionLabels.ts";
import { extractMessageSequence } from "../../../../src/view/layout/events/messageSequence.ts";
import { ShivizWriter } from "../../../../src/view/layout/events/shivizLog.ts";
import {
  buildLifelineIntervals,
  EMPTY_SEGMENT,
  layoutLifelines,
  type RunSegment,
} from "../../../../src/view/layout/events/spacetime.ts";
import { extendSegment } from "../../../../src/view/layout/events/spacetimeSegments.ts";
import { isNotable } from "../../../../src/view/ui/views/spacetime/eventText.ts";
import { chronicleOf, controllerInputs } from "../../../support/controllerChronicles.ts";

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

it("lists and labels decisions, but not routine pings", () => {
  const notable = steps.filter((event) => event.id > 0 && isNotable(event));
  expect(notable.map(labelDecisions)).toEqual(["r1 down, appoints r2", "in sync: r2"]);
});

it("draws the controller's outages, in whatever order the parts of the run are loaded", () => {
  const outline = (segment: RunSegment) =>
    buildLifelineIntervals(segment).flatMap(({ address, from, state }) =>
      address === CONTROLLER ? `${from / 1e6} ${state}` : [],
    );
  const late = extendSegment(EMPTY_SEGMENT, { runId: 0, branch: 0, ...chronicleOf(inputs, seconds(5), seconds(1.5)) });
  const whole = extendSegment(late, { runId: 0, branch: 0, ...chronicleOf(inputs, seconds(1.5)) });
  expect(outline(late)).toEqual(["1.5 down", "2 up", "2.5 paused", "3 up"]);
  expect(outline(whole)).toEqual(["0 up", "1 down", "2 up", "2.5 paused", "3 up"]);
  expect([...layoutLifelines(2, 1, 400, true).keys()].map(nameOf)).toEqual(["controller", "r1", "r2", "c1"]);
});

it("gives the controller a vector clock in the ShiViz log", () => {
  const log = new ShivizWriter(() => "event").next(chronicle.events, chronicle.messages);
  expect(log).toMatch(/^controller \{.*"r1":/m);
  expect(log).toMatch(/^r1 \{.*"controller":/m);
});

it("shows an appointment in a lesson's message diagram, and a write without pings", () => {
  const { arrows } = assertDefined(extractMessageSequence(chronicle), "a sequence");
  expect(arrows.map(({ to, label }) => `${nameOf(to)}: ${label}`)).toEqual(["controller: ping", "r2: appoints r2"]);
  const write = assertDefined(extractMessageSequence(chronicleOf(inputs, seconds(1))), "a sequence");
  expect(write.arrows.filter(({ from, to }) => from === CONTROLLER || to === CONTROLLER)).toEqual([]);
});
