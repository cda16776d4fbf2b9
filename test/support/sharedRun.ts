// A run as the page plays, keeps and shares it, without the page.
import { onTestFinished } from "vitest";
import type { Micros } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/dataset.ts";
import type { RunContent } from "../../src/data/link/content.ts";
import { documentText, readDocument } from "../../src/data/link/document.ts";
import { HostedSession } from "../../src/host/session.ts";
import type { RunInputs } from "../../src/model/protocol/session.ts";
import { InlineHost } from "./inlineHost.ts";

/** A paused session with this run at `to`. */
export async function opened(inputs: RunInputs, to: Micros) {
  const hostShard = () => new InlineHost();
  const session = new HostedSession({ host: new InlineHost(), hostShard, datasetByName });
  onTestFinished(() => session.close());
  await session.pause();
  await session.open(inputs, to);
  return session;
}

/** The run as the page keeps and shares it. */
export async function contentOf(session: HostedSession): Promise<RunContent> {
  const { inputs } = await session.inputs();
  const { virtualNow, counters, runHash } = await session.pull();
  return {
    inputs,
    place: { at: virtualNow, events: counters.eventsProcessed, hash: runHash },
    speed: 1,
    playing: false,
    lesson: undefined,
    panel: undefined,
    picture: undefined,
    branch: undefined,
    branches: [],
  };
}

/** `content` after it was written into a document and read from there. */
export function readBack(content: RunContent): RunContent {
  const read = readDocument(documentText(content));
  if (!read.ok) throw new Error(read.problem);
  return read.content;
}

/** The hash of what somebody sees who opens `content`. */
export async function hashOf({ inputs, place }: RunContent): Promise<string> {
  const session = await opened(inputs, place.at);
  const { counters } = await session.pull();
  if (place.events !== undefined && place.events > counters.eventsProcessed)
    await session.seek({ event: place.events });
  const { runHash } = await session.pull();
  session.close();
  return runHash;
}
