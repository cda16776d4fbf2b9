/** The type of the table of messages. */
import type { Address } from "../../../base/ids.ts";
import type { FollowedItem } from "../../../model/protocol/following/followedItem.ts";
import type { Inspection, MessageContents } from "../../../model/protocol/inspection/inspection.ts";
import type { MessageSummary } from "../../../model/protocol/network/messageSummary.ts";
import type { Message } from "../../../model/protocol/network/messages.ts";
import type { Cell, RecordColumns } from "./recordText.ts";

/** A row without either value is left out. */
export type Field = readonly [name: string, inMessage: Cell, atReceiver?: Cell];

export interface MessageContext extends Inspection, MessageContents {
  readonly from: Address;
  readonly item: FollowedItem | undefined;
}

export type SummaryOf<Kind extends Message["kind"]> = MessageSummary & { readonly kind: Kind };

interface MessageKind<Summary> {
  readonly name: (message: Summary) => string;
  /** A few words for the stage, in the sender's voice. */
  readonly label: (message: Summary) => string;
  readonly fields: (message: Summary, context: MessageContext) => readonly Field[];
  /** What any receiver does under the run's options, but never what this receiver will decide. */
  readonly rule: (message: Summary, context: MessageContext) => readonly (string | false | undefined)[];
  /** The title and columns of the records that the message carries. */
  readonly recordTable?: readonly [string, RecordColumns];
}

export type MessageKinds<Kinds extends Message["kind"]> = { readonly [Kind in Kinds]: MessageKind<SummaryOf<Kind>> };
