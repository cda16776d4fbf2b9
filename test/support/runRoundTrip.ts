// Helpers that save and reopen a run as the app does, without the UI.
import { onTestFinished } from "vitest";
import type { Micros } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import type { RunContent } from "../../src/data/link/runContent.ts";
import { parseRunDocument, serializeRunDocument } from "../../src/data/link/runDocument.ts";
import { HostedSession } from "../../src/host/session.ts";
import { type RunInputs, totalEvents } from "../../src/model/protocol/session.ts";
import { InlineHost } from "./inlineHost.ts";

/** Opens the run and seeks to `to`. */
export async function openPausedSession(inputs: RunInputs, to: Micros) {
  const hostShard = () => new InlineHost();
  const session = new HostedSession({ host: new InlineHost(), hostShard, datasetByName });
  onTestFinished(() => session.close());
  await session.pause();
  await session.open(inputs, to);
  return session;
}

/** What the app would save or share for this session. */
export async function sessionToRunContent(session: HostedSession): Promise<RunContent> {
  const { inputs } = await session.inputs();
  const { virtualNow, counters, runHash } = await session.pull();
  return {
    inputs,
    moment: { at: virtualNow, eventCount: counters.eventsProcessed, hash: runHash },
    speed: 1,
    isPlaying: false,
    lesson: undefined,
    panel: undefined,
    view: undefined,
    branch: undefined,
    branches: [],
  };
}

/** Serialises `content` and parses it again. */
export function roundTripDocument(content: RunContent): RunContent {
  const read = parseRunDocument(serializeRunDocument(content));
  if (!read.ok) throw new Error(read.problem);
  return read.content;
}

/** Opens `content` in a new session and returns the run hash at its saved position. */
export async function hashAfterReopening({ inputs, moment }: RunContent): Promise<string> {
  const session = await openPausedSession(inputs, moment.at);
  const { counters } = await session.pull();
  if (moment.eventCount !== undefined && moment.eventCount > counters.eventsProcessed)
    await session.seek({ totalEvents: totalEvents(moment.eventCount) });
  const { runHash } = await session.pull();
  session.close();
  return runHash;
}
