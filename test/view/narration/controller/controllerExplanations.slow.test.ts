// Checks the events and "Why?" explanations of real runs with a controller.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { seconds } from "../../../../src/base/units.ts";
import type { WrittenChronicle } from "../../../../src/model/history/chronicleJob.ts";
import { explain } from "../../../../src/model/history/explain.ts";
import type { Reason } from "../../../../src/model/protocol/events/chronicle.ts";
import type { ClusterEvent } from "../../../../src/model/protocol/events/events.ts";
import { formatExplanation } from "../../../../src/view/narration/events/causalExplanation.ts";
import { describeClaim, describeTracedMessage } from "../../../../src/view/narration/events/claimText.ts";
import { buildFeedRows, describeFeedRow } from "../../../../src/view/narration/events/feedRows.ts";
import { labelMessage } from "../../../../src/view/narration/messageDiagram/messageLabels.ts";
import { describeDiagramEvent } from "../../../../src/view/narration/messageDiagram/triggerText.ts";
import { createTimelineMark } from "../../../../src/view/store/timeline/timeSeries.ts";
import { MARKER_LABELS } from "../../../../src/view/ui/shell/timeline/markerShapes.ts";
import { caseCount } from "../../../support/cases.ts";
import { compileInputs } from "../../../support/compileInputs.ts";
import { chronicleOf, controllerInputs } from "../../../support/controllerChronicles.ts";
import { randomControllerScenario } from "../../../support/controllerFuzzer.ts";

type Fact = ClusterEvent["fact"];

const context = { leaderships: [], hasController: true };

function explainFact(chronicle: WrittenChronicle, { at, sequence }: ClusterEvent) {
  return assertDefined(explain(chronicle, { kind: "fact", at, sequence }), "an explanation").explanation;
}

/** Explains the first matching fact after the first second. */
function explainFirst(wanted: Fact["kind"] | ((fact: Fact) => boolean), ...run: Parameters<typeof controllerInputs>) {
  const chronicle = chronicleOf(controllerInputs(...run));
  const event = chronicle.events
    .flatMap(({ facts }) => facts)
    .find(({ at, fact }) => at >= seconds(1) && (typeof wanted === "string" ? fact.kind === wanted : wanted(fact)));
  return explainFact(chronicle, assertDefined(event, "the fact"));
}

function why(...question: Parameters<typeof explainFirst>): string {
  return formatExplanation(explainFirst(...question), context);
}

function describeSteps(...question: Parameters<typeof explainFirst>): readonly string[] {
  return listSteps(explainFirst(...question).reason).map(({ claim }) => describeClaim(claim, context));
}

const fault = (name: string, replica: string, more: object = {}) => ({ at: "1s", do: name, replica, ...more });
const cutLink = { at: "1s", do: "cut", from: "r1", to: "r2" };
const killController = { at: "1s", do: "crashController" };
const isSlowWrite = (fact: Fact) => fact.kind === "writeAcknowledged" && fact.latency > seconds(0.15);

describe("an explanation with a controller", () => {
  it("traces a new leader to the old leader's fault or the operator's request", () => {
    expect(why("becameLeader", [fault("crash", "r1")])).toMatchInlineSnapshot(
      `"r2 became leader in term 2, because the controller appointed r2 as the leader of term 2; r2 was appointed because the controller declared r1 down and r2 was as up to date as any responding in-sync replica. The controller considered r1 down because it heard nothing from r1 for 504 ms; the controller heard nothing because you killed r1."`,
    );
    expect(why("leaderAppointed", [fault("crash", "r1", { for: "50ms" })])).toMatchInlineSnapshot(
      `"The controller appointed r1 as the leader of term 2, because you restarted r1 and r1 was as up to date as any responding in-sync replica."`,
    );
    expect(why("leaderAppointed", [fault("transfer", "r2")])).toMatchInlineSnapshot(
      `"The controller appointed r2 as the leader of term 2, because r1 is transferring leadership to r2, and rejects writes until then; that happened because you requested a leadership transfer to r2."`,
    );
    expect(why("steppedDown", [fault("promote", "r2")])).toMatchInlineSnapshot(
      `"r1, leader of term 1, steps down: it has seen term 2, because the controller appointed r2 as the leader of term 2; r2 was appointed because you asked the controller to appoint r2."`,
    );
  });

  it("traces a loss to a leader that may drop followers", () => {
    const isolation = { at: "1s", do: "partition", groups: [["r1", "c1"]], for: "1500ms" };
    expect(describeSteps("writeLost", [isolation], { dropFollowerAfter: "500ms" })).toEqual(
      expect.arrayContaining([
        "r2 had been silent for 500 ms, after which r1 may skip it without the controller's consent",
        "the replicated write from r1 to r2 was lost",
        "You partitioned the network: r1, c1 and c3 | r2, the controller and c2",
        "r2 was as up to date as any responding in-sync replica",
      ]),
    );
  });

  it("names a lease that was set during the run", () => {
    const setLease = { at: "500ms", do: "setController", lease: "300ms" };
    expect(why("steppedDown", [setLease, killController])).toContain("300 ms lease");
  });

  it("tells a silent replica from a closed connection", () => {
    expect(why("declaredDown", [{ ...cutLink, to: "controller" }])).toMatchInlineSnapshot(
      `"The controller declared r1 down, because it heard nothing from r1 for 504 ms; the controller heard nothing because 9 messages from r1 to the controller were lost. They were lost because you disconnected the link from r1 to the controller."`,
    );
    expect(why("declaredDown", [fault("crash", "r2")], { detectsDisconnect: true })).toMatchInlineSnapshot(
      `"The controller declared r2 down when its connection closed, because you killed r2."`,
    );
  });

  it("gives the reason for each change of the in-sync set", () => {
    const isAddition = (fact: Fact) => fact.kind === "inSyncChanged" && fact.added.length > 0;
    expect(why("inSyncChanged", [fault("pause", "r2")], { maxLag: "5s" })).toMatchInlineSnapshot(
      `"The controller removed r2 from the in-sync set, because r1 requested r2's removal; r1 gave up on r2 because the controller declared r2 down. The controller considered r2 down because it heard nothing from r2 for 523 ms; the controller heard nothing because you paused r2."`,
    );
    expect(why("inSyncChanged", [cutLink, { at: "1.2s", do: "pauseController", for: "1s" }])).toMatchInlineSnapshot(
      `"The controller removed r2 from the in-sync set, because r1 requested r2's removal; r1 gave up on r2 because r2 had been silent or behind for more than 500 ms. r2 lagged because 13 messages from r1 to r2 were lost; they were lost because you disconnected the link from r1 to r2."`,
    );
    expect(why("inSyncChanged", [fault("wipe", "r2")])).toMatchInlineSnapshot(
      `"The controller removed r2 from the in-sync set, because r2 reported an empty or restored disk; that happened because you restarted r2 with an empty disk."`,
    );
    expect(why("inSyncChanged", [{ at: "1s", do: "setMode", mode: "async" }])).toMatchInlineSnapshot(
      `"The controller removed r2 from the in-sync set, because r1 requested r2's removal; r1 gave up on r2 because the in-sync set had more replicas than the mode requires."`,
    );
    expect(why(isAddition, [fault("crash", "r2", { for: "1s" })])).toMatchInlineSnapshot(
      `"The controller added r2 to the in-sync set, because the leader reported that r2 had every committed entry."`,
    );
  });

  it("traces an expired lease to the controller's outage or the leader's pause", () => {
    expect(why("steppedDown", [killController], { lease: "400ms" })).toMatchInlineSnapshot(
      `"r1, leader of term 1, steps down: its lease has expired, because r1 could not renew its 400 ms lease with the controller in time; the renewal failed because you killed the controller."`,
    );
    expect(why("steppedDown", [fault("pause", "r1", { for: "1s" })], { lease: "400ms" })).toMatchInlineSnapshot(
      `"r1, leader of term 1, steps down: its lease has expired, because r1 could not renew its 400 ms lease with the controller in time; the renewal failed because you paused r1."`,
    );
  });

  it("traces a lost majority, a restarted timeout and a promotion", () => {
    const members = { members: ["r1", "r2", "separate"] };
    expect(
      why("steppedDown", [fault("crash", "r2"), { ...killController, member: 3 }], { ...members, lease: "400ms" }),
    ).toMatchInlineSnapshot(
      `"r1, leader of term 1, steps down: its lease has expired, because r1 could not renew its 400 ms lease with the controller in time; the renewal failed because the controller had lost its majority. The controller stopped because you killed member #3 of the controller."`,
    );
    expect(why("declaredDown", [fault("pause", "r1")], members)).toMatchInlineSnapshot(
      `"The controller declared r1 down, because it heard nothing from r1 for 1.2 s; the controller heard nothing because you paused r1 and an election among the controller's members had restarted its timeouts. The election was held because the controller had lost its leading member."`,
    );
    expect(why("takeoverEnded", [fault("transfer", "r2")], { promotionTime: "300ms" })).toMatchInlineSnapshot(
      `"r2 has taken over, and accepts writes, because r2 is being promoted, and rejects writes until that is done; r2 is taking over because r2 became leader in term 2. r2 became leader because the controller appointed r2 as the leader of term 2; r2 was appointed because r1 is transferring leadership to r2, and rejects writes until then. That happened because you requested a leadership transfer to r2."`,
    );
  });

  it("says whom an acknowledged write waited for", () => {
    expect(why("writeAcknowledged", [], {}, { replicas: 3, mode: "quorum", writeQuorum: 2 })).toMatchInlineSnapshot(
      `"c1's put of Glass coffee carafe with filter (p-187) was acknowledged after 55 ms, because r1 and r2 had it; r1 committed it because r1 stored entry 11 of term 1, r2 stored entry 11 of term 1 and r3 was outside r1's in-sync set."`,
    );
    expect(why(isSlowWrite, [fault("crash", "r2")])).toMatchInlineSnapshot(
      `"c2's put of Firefly camping lantern (p-148) was acknowledged after 382 ms, because r1 waited 357 ms for r2 before giving up on it and r1 needed no other replica. r1 stopped waiting for r2 because the controller removed r2 from the in-sync set; the controller changed the set because r1 requested r2's removal. r1 gave up on r2 because the controller declared r2 down; the controller considered r2 down because it heard nothing from r2 for 523 ms. The controller heard nothing because you killed r2. r1 committed it because r1 stored entry 12 of term 1 and r2 was outside r1's in-sync set."`,
    );
    expect(why(isSlowWrite, [fault("pause", "r2", { for: "350ms" })])).toMatchInlineSnapshot(
      `"c2's put of Firefly camping lantern (p-148) was acknowledged after 272 ms, because r1 waited 246 ms for r2's confirmation and r1 and r2 had it. r1 had to wait for r2 because you paused r2. r1 committed it because r1 stored entry 12 of term 1 and r2 stored entry 12 of term 1."`,
    );
  });

  it("says why the leader of a timed-out write kept waiting", () => {
    expect(why("writeUnknown", [killController, fault("crash", "r2")])).toMatchInlineSnapshot(
      `"c1 was not told whether its put of Glass coffee carafe with filter (p-187) took effect, because r1 was still waiting for r2's confirmation and r1 had no answer to its request to change the in-sync set. r1 had to wait for r2 because you killed r2. The request was unanswered because you killed the controller."`,
    );
    expect(why("writeUnknown", [cutLink], { minInSync: 2 })).toMatchInlineSnapshot(
      `"c1 was not told whether its put of Glass coffee carafe with filter (p-187) took effect, because r1 was still waiting for r2's confirmation and the in-sync set was already at its minimum size. r1 had to wait for r2 because 42 messages from r1 to r2 were lost; they were lost because you disconnected the link from r1 to r2."`,
    );
    expect(why("writeUnknown", [fault("pause", "r2")], { failoverAfter: "30s" })).toMatchInlineSnapshot(
      `"c1 was not told whether its put of Glass coffee carafe with filter (p-187) took effect, because r1 was still waiting for r2's confirmation and r1 gives up on a follower only once it is declared down or lags by 30 s. r1 had to wait for r2 because you paused r2."`,
    );
  });

  it("traces a lost write to the unclean election", () => {
    const actions = [fault("crash", "r2", { for: "2s" }), fault("crash", "r1", { at: "2s", for: "2.5s" })];
    const isLoss = (fact: Fact) => fact.kind === "verdictBroken" && fact.name === "AcknowledgedWritesKept";
    const election = expect.stringMatching(/^The controller appoint\w+ r2 .* unclean election/);
    const permission = "the settings allow an unclean election when no in-sync replica is available";
    expect(describeSteps("writeLost", actions, { uncleanElection: true })).toEqual(
      expect.arrayContaining(["r1 waited 457 ms for r2 before giving up on it", "You killed r2", election, permission]),
    );
    expect(describeSteps(isLoss, actions, { uncleanElection: true })).toEqual(
      expect.arrayContaining([election, permission, "You killed r1"]),
    );
  });
});

const RAFT_TERMS = /\b(vot(e|ing)|majorit|candidate|(?<!unclean )elect(s|ed|ing|ions?)?\b)/i;

function listSteps(reason: Reason): readonly Reason[] {
  return [reason, ...reason.causes.flatMap(listSteps)];
}

it.each(Array.from({ length: caseCount(40, 7) }, (_, seed) => seed))(
  "never speaks of votes or majorities, and finds an earlier cause for every decision (seed %i)",
  (seed) => {
    const chronicle = chronicleOf(compileInputs(randomControllerScenario(seed, false)), seconds(7));
    const facts = chronicle.events.flatMap((event) => event.facts);
    const texts = [
      ...chronicle.events.map((event) => describeDiagramEvent(event, undefined, context)),
      ...chronicle.messages.flatMap((message) => [describeTracedMessage(message), labelMessage(message)]),
      ...buildFeedRows(facts).map((row) => describeFeedRow(row, context)),
      ...facts.flatMap((fact) => createTimelineMark(fact) ?? []).map(({ kind }) => MARKER_LABELS[kind]),
    ];
    for (const kind of new Set(facts.map(({ fact }) => fact.kind))) {
      for (const event of facts.filter(({ fact }) => fact.kind === kind).slice(-4)) {
        const explanation = explainFact(chronicle, event);
        const [steps, paragraph] = [listSteps(explanation.reason), formatExplanation(explanation, context)];
        texts.push(paragraph, ...steps.map(({ claim }) => describeClaim(claim, context)));
        expect(steps.filter(({ at = 0 }) => at > event.at)).toEqual([]);
        if (["leaderAppointed", "declaredDown", "inSyncChanged"].includes(kind))
          expect(paragraph).toMatch(/, because (?!of an event)/);
      }
    }
    expect([...new Set(texts.filter((text) => RAFT_TERMS.test(text)))]).toEqual([]);
  },
);
