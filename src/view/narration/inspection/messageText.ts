/** Describes any message from one table, for the inspector and for the labels on the stage. */
import { capitalize } from "../../../base/formatText.ts";
import { formatDuration } from "../../../base/formatTime.ts";
import { isReplica } from "../../../base/ids.ts";
import { micros, timeBetween } from "../../../base/units.ts";
import type { FollowedItem } from "../../../model/protocol/following/followedItem.ts";
import type { Inspection, MessageIdentity } from "../../../model/protocol/inspection/inspection.ts";
import type { MessageSummary } from "../../../model/protocol/network/messageSummary.ts";
import type { Message } from "../../../model/protocol/network/messages.ts";
import { displayName } from "../../names/shownNames.ts";
import { formatAddress } from "../../store/format.ts";
import { CLIENT_MESSAGES } from "./clientMessages.ts";
import { CONTROLLER_MESSAGES } from "./controllerMessages.ts";
import { LEADERLESS_MESSAGES } from "./leaderlessMessages.ts";
import type { MessageContext, MessageKinds, SummaryOf } from "./messageKind.ts";
import { RAFT_MESSAGES } from "./raftMessages.ts";
import { formatInstant, type TextTable, tabulateRecords } from "./recordText.ts";

export const MESSAGE_KINDS: MessageKinds<Message["kind"]> = {
  ...RAFT_MESSAGES,
  ...CLIENT_MESSAGES,
  ...CONTROLLER_MESSAGES,
  ...LEADERLESS_MESSAGES,
};

/** Anything shorter would be shown as "0.0 ms". */
const MIN_SHOWN_DURATION = micros(50);

export interface MessageText {
  readonly title: string;
  readonly status: string;
  readonly fields?: TextTable;
  readonly rule?: string;
  readonly recordTable?: TextTable | undefined;
}

function labelKind<Kind extends Message["kind"]>(kind: Kind, summary: SummaryOf<Kind>): string {
  return MESSAGE_KINDS[kind].label(summary);
}

export function labelMessage(summary: MessageSummary): string {
  return labelKind(summary.kind, summary);
}

function describeDelivery({ sentAt }: MessageIdentity, { outcome, at }: Inspection): string {
  if (outcome === undefined || outcome.kind === "absent") return "It was not sent in this version of the run.";
  if (outcome.kind === "unsent") return "It has not been sent yet.";
  if (outcome.kind === "arrived") return `It arrived at ${formatInstant(outcome.at)}.`;
  if (outcome.kind === "lost") return `It was lost at ${formatInstant(outcome.at)}.`;
  const age = timeBetween(sentAt, at);
  const sentText = age < MIN_SHOWN_DURATION ? "Just sent." : `Sent ${formatDuration(age)} ago.`;
  if (outcome.kind === "doomed") return `${sentText} It will be lost on the way.`;
  const remainingTime = timeBetween(at, outcome.at);
  return `${sentText} ${remainingTime < MIN_SHOWN_DURATION ? "It is about to arrive" : `It arrives in ${formatDuration(remainingTime)}`}.`;
}

/** A fault of the receiver comes before every rule. */
function describeReceiver({ address, process, replica }: Inspection): string | undefined {
  const name = isReplica(address) ? displayName(address) : capitalize(formatAddress(address));
  if (process === "down") return `${name} is down, and handles no messages until it restarts.`;
  if (process === "paused") return `${name} is paused, so messages wait until it resumes.`;
  return replica?.status?.isQuarantined
    ? `${name} has a damaged log, so it neither votes nor serves reads.`
    : undefined;
}

function describeKind<Kind extends Message["kind"]>(
  kind: Kind,
  summary: SummaryOf<Kind>,
  context: MessageContext,
): Omit<MessageText, "status"> {
  const { name, fields, rule, recordTable } = MESSAGE_KINDS[kind];
  const { address, process, payload, item } = context;
  const rows = fields(summary, context).filter(
    ([, sentValue, ownValue]) => sentValue !== undefined || ownValue !== undefined,
  );
  const receiver = `${displayName(address)} ${process === "down" ? "on disk" : "now"}`;
  const columns = ["Field", "Message", ...(rows.some(([, , ownValue]) => ownValue !== undefined) ? [receiver] : [])];
  return {
    title: name(summary),
    fields: { title: "Fields", columns, rows },
    rule: [describeReceiver(context), ...rule(summary, context)].filter(Boolean).join(" "),
    recordTable: recordTable && payload?.total ? tabulateRecords(...recordTable, payload, item) : undefined,
  };
}

export function describeMessage(identity: MessageIdentity, inspection: Inspection, item?: FollowedItem): MessageText {
  const { from, to } = identity;
  const { message } = inspection;
  const text =
    message && describeKind(message.summary.kind, message.summary, { ...inspection, ...message, from, item });
  return {
    ...text,
    title: `${text?.title ?? "A message"}, from ${formatAddress(from)} to ${formatAddress(to)}`,
    status: describeDelivery(identity, inspection),
  };
}
