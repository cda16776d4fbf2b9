/** Draws the controller with what it believes, the in-sync set and the countdowns. */

import type { ControllerFrame } from "../../../../model/protocol/controller/controller.ts";
import { conditionOf } from "../../../../model/protocol/controller/controllerMembers.ts";
import type { Frame } from "../../../../model/protocol/frame.ts";
import type { CountdownBox } from "../../../layout/controller/controllerOverlays.ts";
import { placeController } from "../../../layout/controller/controllerPlacement.ts";
import type { ControllerBox, StageInput } from "../../../layout/stage/stageInput.ts";
import type { StageLayout } from "../../../layout/stage/stageLayout.ts";
import type { StageSize } from "../../../layout/stage/stageSizes.ts";
import { createMemberBadges, createMemberRow } from "./controllerMembersFigure.ts";
import {
  buildControllerLines,
  CONTROLLER_LINES,
  type ControllerAlias,
  describeController,
  isColocated,
} from "./controllerText.ts";
import { createCountdownFigure } from "./countdownFigure.ts";
import { appendHtml, writeAttributes, writeBox, writeText } from "./domUpdates.ts";
import { FigureSet, MENU_BUTTON_ATTRIBUTES } from "./figureSet.ts";
import { createInSyncFigure } from "./inSyncFigure.ts";
import { stageHues } from "./termHues.ts";

function createControllerBox(parent: Element) {
  const element = appendHtml(parent, "div", "stage-controller", { ...MENU_BUTTON_ATTRIBUTES, tabindex: 0 });
  const lines = CONTROLLER_LINES.map(
    (line) => [line, appendHtml(element, "span", "", { "data-line": line, "aria-hidden": "true" })] as const,
  );
  const drawMembers = createMemberRow(
    appendHtml(element, "span", "", { "data-line": "members", "aria-hidden": "true" }),
  );
  const draw = (
    box: ControllerBox,
    frame: Frame,
    controller: ControllerFrame,
    alias: ControllerAlias | undefined,
    isSelected: boolean,
  ) => {
    const text = buildControllerLines(controller, alias, box, frame.virtualNow);
    const isSharded = frame.sharded !== undefined;
    drawMembers(controller.group, box, isSharded);
    for (const [line, span] of lines) writeText(span, text[line]);
    writeAttributes(element, {
      "aria-label": describeController(controller, alias, isSharded),
      "data-status": conditionOf(controller),
      "data-hue": stageHues(frame)(controller.assignment.term),
      "data-colocated": isColocated(controller) ? "" : undefined,
      "data-large": box.isLarge ? "" : undefined,
      "data-selected": isSelected ? "" : undefined,
    });
  };
  return { element, draw, remove: () => element.remove() };
}

const BOX_KEY = "controller";
const countdownKey = ({ kind, replicas }: CountdownBox) => `${kind} ${replicas}`;

/** Adds the in-sync set to `drawing` and `labels`, and the rest to `nodes`. Without a controller, it draws nothing. */
export function createControllerFigure(drawing: Element, labels: Element, nodes: Element) {
  const inSync = createInSyncFigure(drawing, labels);
  const parent = appendHtml(nodes, "div", "");
  const boxes = new FigureSet(
    (_: ControllerBox) => BOX_KEY,
    () => createControllerBox(parent),
  );
  const bars = new FigureSet(countdownKey, () => createCountdownFigure(parent));
  const drawBadges = createMemberBadges(parent);
  let placedLayout: StageLayout | undefined;

  const buildInput = (
    frame: Frame,
    size: StageSize,
    replicaCount: number,
  ): Pick<StageInput, "controller" | "inSync" | "countdowns"> | undefined =>
    frame.controller && {
      controller: placeController(size, replicaCount, frame.controller.group !== undefined),
      inSync: frame.controller.assignment.inSync,
      countdowns: frame.controller.countdowns.map(({ kind, replicaId }) => ({ kind, replicaId })),
    };

  const draw = (frame: Frame, layout: StageLayout, isSelected: boolean, alias: ControllerAlias | undefined) => {
    const { controller: box, countdowns = [] } = layout;
    if (layout !== placedLayout) {
      placedLayout = layout;
      inSync.draw(layout.inSync);
      boxes.placeAll(box ? [box] : [], ({ element }, position) => writeBox(element, position));
      bars.placeAll(countdowns, (bar, position) => bar.applyLayout(position));
    }
    drawBadges(frame, layout, box);
    const { controller, virtualNow } = frame;
    if (controller === undefined || box === undefined) return;
    boxes.get(BOX_KEY)?.draw(box, frame, controller, alias, isSelected);
    for (const position of countdowns)
      bars.get(countdownKey(position))?.draw(position, controller.countdowns, virtualNow);
  };

  return { buildInput, draw };
}
