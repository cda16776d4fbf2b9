/** Draws the controller's members: a mark on each replica whose machine runs one, and a row in the controller's box. */

import type { Address } from "../../../../base/ids.ts";
import type { ControllerGroupView } from "../../../../model/protocol/controller/controller.ts";
import type { Frame } from "../../../../model/protocol/frame.ts";
import { centreOf } from "../../../layout/geometry.ts";
import type { ControllerBox } from "../../../layout/stage/stageInput.ts";
import type { ReplicaLayout, StageLayout } from "../../../layout/stage/stageLayout.ts";
import { displayName } from "../../../names/shownNames.ts";
import {
  findMemberRoleBeside,
  getRoleLabels,
  labelMember,
  roleOfMember,
} from "../../../store/controller/controllerStatusText.ts";
import { isColocated } from "./controllerText.ts";
import { appendHtml, setVisible, writeAttribute, writeBox, writeStyle, writeText } from "./domUpdates.ts";
import { FigureSet } from "./figureSet.ts";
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
    remove: () => element.remove(),
  };
}

export function createMemberRow(parent: Element) {
  const entries = new FigureSet(
    (address: Address) => address,
    () => createRowEntry(parent),
  );
  let placedKey = "";
  return (group: ControllerGroupView | undefined, { width, rowCount }: ControllerBox, isSharded: boolean) => {
    const members = rowCount === 1 ? [] : (group?.members ?? []);
    const addresses = members.map(({ address }) => address);
    if (placedKey !== `${addresses}`)
      entries.placeAll(addresses, ({ element }, address) => writeStyle(element, "order", `${address}`));
    placedKey = `${addresses}`;
    const hasCaption = isColocated({ group }) && members.length * NAMED_MEMBER_WIDTH + CAPTION_WIDTH < width;
    writeAttribute(parent, "data-caption", hasCaption ? "runs on" : undefined);
    for (const member of members) {
      const entry = entries.get(member.address);
      if (entry === undefined || group === undefined) continue;
      entry.drawMark(roleOfMember(group, member));
      writeText(entry.name, members.length * NAMED_MEMBER_WIDTH < width ? labelMember(member.address, isSharded) : "");
    }
  };
}

function createBadge(parent: Element) {
  const element = appendHtml(parent, "div", "stage-member", { role: "img" });
  return { element, drawMark: createMemberMark(element), remove: () => element.remove() };
}

/** A mark sits where the replica's link to the controller begins, which the layout keeps free, or else at its top right. */
export function createMemberBadges(parent: Element) {
  const badges = new FigureSet(
    ({ replicaId }: ReplicaLayout) => replicaId,
    () => createBadge(parent),
  );
  let placedLayout: StageLayout | undefined;
  return (frame: Frame, layout: StageLayout, box: ControllerBox | undefined) => {
    const targetLayout = (frame.metadata ?? (frame.controller?.group && box)) && layout;
    if (targetLayout !== placedLayout)
      badges.placeAll(targetLayout?.replicas ?? [], ({ element }, { x, y, offRingSizes }) => {
        const { discRadius, outerRadius } = offRingSizes ?? layout.sizes;
        const target = box === undefined ? { x: x + 1, y: y - 1 } : centreOf(box);
        const size = Math.round(Math.max(16, 0.55 * discRadius));
        const fraction = (outerRadius + size / 4) / Math.hypot(target.x - x, target.y - y);
        writeBox(element, {
          x: x + fraction * (target.x - x) - size / 2,
          y: y + fraction * (target.y - y) - size / 2,
          width: size,
          height: size,
        });
      });
    placedLayout = targetLayout;
    for (const { replicaId } of targetLayout?.replicas ?? []) {
      const [badge, role] = [badges.get(replicaId), findMemberRoleBeside(frame, replicaId)];
      if (badge === undefined) continue;
      setVisible(badge.element, role !== undefined);
      if (role === undefined) continue;
      badge.drawMark(role);
      writeAttribute(badge.element, "aria-label", `${displayName(replicaId)}’s machine: ${getRoleLabels(frame)[role]}`);
    }
  };
}
