/** Draws the controller with what it believes, the in-sync set and the countdowns. */

import type { ControllerFrame } from "../../../../model/protocol/controller/controller.ts";
import { conditionOf } from "../../../../model/protocol/controller/controllerMembers.ts";
import type { Frame } from "../../../../model/protocol/frame.ts";
import {
  type ControllerBox,
  type CountdownBox,
  placeCountdowns,
} from "../../../layout/controller/controllerPlacement.ts";
import type { StageLayout } from "../../../layout/stage/stageLayout.ts";
import { createMemberRow } from "./controllerMembersFigure.ts";
import {
  buildControllerLines,
  CONTROLLER_LINES,
  type ControllerAlias,
  describeController,
  isColocated,
} from "./controllerText.ts";
import { createCountdownFigure } from "./countdownFigure.ts";
import { appendHtml, MENU_BUTTON_ATTRIBUTES, writeAttributes, writeBox, writeText } from "./domUpdates.ts";
import { createInSyncFigure } from "./inSyncFigure.ts";
import { createKeyedJoin } from "./keyedJoin.ts";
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
    writeBox(element, box);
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
  return { element, draw };
}

/** Adds the in-sync set to `drawing`, and the rest to `nodes`. Without a controller, it draws nothing. */
export function createControllerFigure(drawing: Element, nodes: Element) {
  const drawInSync = createInSyncFigure(drawing);
  const parent = appendHtml(nodes, "div", "");
  const boxes = createKeyedJoin(
    parent,
    (_: ControllerBox) => "controller",
    () => createControllerBox(parent),
  );
  const bars = createKeyedJoin(
    parent,
    ({ kind, replicas }: CountdownBox) => `${kind} ${replicas}`,
    () => createCountdownFigure(parent),
  );

  const draw = (frame: Frame, layout: StageLayout, isSelected: boolean, alias: ControllerAlias | undefined) => {
    const { controller, virtualNow } = frame;
    const { countdowns = [], assignment } = controller ?? {};
    drawInSync(layout, assignment?.inSync ?? [], assignment?.leader);
    boxes.update(layout.controller ? [layout.controller] : []).each((figure, box) => {
      if (controller !== undefined) figure.draw(box, frame, controller, alias, isSelected);
    });
    bars
      .update(layout.controller ? placeCountdowns(layout.controller, countdowns) : [])
      .each((bar, box) => bar.draw(box, countdowns, virtualNow));
  };

  return { draw };
}
