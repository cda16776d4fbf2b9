/** Asks for the inspector's data, and finds out what became of a message that is no longer in flight. */
import { addTime, type Micros, micros, millis, minTime } from "../../../base/units.ts";
import type { ChronicleMessage } from "../../../model/protocol/events/chronicle.ts";
import type {
  Inspection,
  InspectionTarget,
  MessageContents,
  MessageFate,
  MessageIdentity,
} from "../../../model/protocol/inspection/inspection.ts";
import type { SessionReader } from "../../../model/protocol/session.ts";

/** Most messages arrive within one span. */
const SEARCH_SPAN = millis(250);
const MAX_EVENTS_PER_SPAN = 5_000;

async function traceMessage(
  session: SessionReader,
  { messageId, from, to, sentAt }: MessageIdentity,
  now: Micros,
): Promise<ChronicleMessage | undefined> {
  for (let start = sentAt; ;) {
    const end = minTime(addTime(start, SEARCH_SPAN), micros(now + 1));
    const chronicle = await session.query("chronicle", { from: start, to: end, limit: MAX_EVENTS_PER_SPAN });
    const match = chronicle.messages.find(
      (message) => message.id === messageId && message.from === from && message.to === to && message.sentAt === sentAt,
    );
    const isOpen = match !== undefined && match.lost === undefined && match.arrivedIn === undefined;
    if (!isOpen || chronicle.to >= now || chronicle.to <= start) return match;
    start = chronicle.to;
  }
}

function findFate(message: ChronicleMessage | undefined, now: Micros): MessageFate {
  if (message === undefined) return { kind: "absent" };
  const { lost, arrivesAt } = message;
  return lost ? { kind: lost.at > now ? "doomed" : "lost", at: lost.at } : { kind: "arrived", at: arrivesAt };
}

/** The reader remembers the message, so it serves only one branch of one run. */
export function createInspectionReader(target: InspectionTarget): (session: SessionReader) => Promise<Inspection> {
  let cached: MessageContents | undefined;
  let trace: { readonly message: ChronicleMessage | undefined } | undefined;
  return async (session) => {
    let inspection = await session.query("inspect", target, cached);
    cached = inspection.message;
    if (target.kind === "replica" || inspection.outcome !== undefined) return inspection;
    trace ??= { message: await traceMessage(session, target, inspection.at) };
    if (cached === undefined && trace.message !== undefined) {
      cached = { summary: trace.message.content };
      inspection = await session.query("inspect", target, cached);
    }
    return { ...inspection, outcome: inspection.outcome ?? findFate(trace.message, inspection.at) };
  };
}
