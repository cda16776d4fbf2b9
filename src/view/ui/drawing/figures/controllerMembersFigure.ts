/** Draws the controller's members: a mark in the header of each replica whose machine runs one, and a row in the controller's box. */

import type { ReplicaId } from "../../../../base/ids.ts";
import type { ControllerGroupView } from "../../../../model/protocol/controller/controller.ts";
import type { Frame } from "../../../../model/protocol/frame.ts";
import type { ControllerBox } from "../../../layout/controller/controllerPlacement.ts";
import {
  findMemberRoleBeside,
  getRoleLabels,
  labelMember,
  roleOfMember,
} from "../../../store/controller/controllerStatusText.ts";
import { isColocated } from "./controllerText.ts";
import { appendHtml, setVisible, writeAttribute, writeText } from "./domUpdates.ts";
import { createKeyedJoin } from "./keyedJoin.ts";
import { createMemberMark } from "./memberMark.ts";

/** The width in pixels that a member needs in the row, if its name is to be shown. */
const NAMED_MEMBER_WIDTH = 44;
/** The width in pixels of the words before the members. */
const CAPTION_WIDTH = 52;

function createRowEntry(parent: Element) {
  const element = appendHtml(parent, "span", "");
  return {
    element,
    drawMark: createMemberMark(element),
    name: appendHtml(element, "span", ""),
  };
}

export function createMemberRow(parent: Element) {
  const entries = createKeyedJoin(
    parent,
    ({ address }: ControllerGroupView["members"][number]) => address,
    () => createRowEntry(parent),
  );
  return (group: ControllerGroupView | undefined, { width, rowCount }: ControllerBox, isSharded: boolean) => {
    const members = rowCount === 1 ? [] : (group?.members ?? []);
    const hasCaption = isColocated({ group }) && members.length * NAMED_MEMBER_WIDTH + CAPTION_WIDTH < width;
    const hasNames = members.length * NAMED_MEMBER_WIDTH < width;
    writeAttribute(parent, "data-unnamed", hasNames ? undefined : "");
    writeAttribute(parent, "data-caption", hasCaption ? "runs on" : undefined);
    entries.update(members.toSorted((a, b) => a.address - b.address)).each((entry, member) => {
      if (group !== undefined) entry.drawMark(roleOfMember(group, member));
      writeText(entry.name, hasNames ? labelMember(member.address, isSharded) : "");
    });
  };
}

const marks = new WeakMap<Element, ReturnType<typeof createMemberMark>>();

/** Draws the mark into its slot of a replica's header. Returns its words for the accessible name. */
export function drawMemberMark(slot: Element, frame: Frame, replicaId: ReplicaId): string | undefined {
  const role = findMemberRoleBeside(frame, replicaId);
  setVisible(slot, role !== undefined);
  if (role === undefined) return undefined;
  const drawMark = marks.get(slot) ?? createMemberMark(slot);
  marks.set(slot, drawMark);
  drawMark(role);
  return `its machine: ${getRoleLabels(frame)[role]}`;
}
