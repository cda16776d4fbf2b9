/** What the user has selected or points at. */

import type { Address, ClientId, ReplicaId } from "../../../base/ids.ts";
import type { InspectionTarget } from "../../../model/protocol/inspection/inspection.ts";
import type { MachineId } from "../../../model/protocol/shards/shards.ts";

/** The selected element on the stage. A link has a direction. */
export type Selection =
  | InspectionTarget
  | { readonly kind: "link"; readonly from: Address; readonly to: Address }
  | { readonly kind: "region"; readonly name: string }
  | { readonly kind: "controller" }
  | { readonly kind: "client"; readonly clientId: ClientId };

/** A machine or zone change whose effect the user is previewing. `dark` is a zone outage. */
export type HypotheticalChange =
  | { readonly kind: "dies" | "leaves"; readonly machine: MachineId }
  | { readonly kind: "joins" }
  | { readonly kind: "dark"; readonly zone: string };

export interface SelectionState {
  readonly selection: Selection | undefined;
  /** The replica under the pointer or with the focus, which the timeline emphasises. */
  readonly hoveredReplica: ReplicaId | undefined;
  /** The message under the pointer, which the stage and the message diagram both highlight. */
  readonly hoveredMessage: number | undefined;
  /** The item under the pointer or with the focus, in a list or on the map. */
  readonly pointedItem: string | undefined;
  readonly previewedChange: HypotheticalChange | undefined;
  /** The sides that are chosen in the open partition form. The stage previews the line between them. */
  readonly plannedGroups: readonly (readonly Address[])[] | undefined;
}

export const INITIAL_SELECTION_STATE: SelectionState = {
  selection: undefined,
  hoveredReplica: undefined,
  hoveredMessage: undefined,
  pointedItem: undefined,
  previewedChange: undefined,
  plannedGroups: undefined,
};
