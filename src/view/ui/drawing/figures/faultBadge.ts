/** The badge that names the faults of a replica's machine. It shows the longest wording that fits, and never clips it. */
import { plural } from "../../../../base/formatText.ts";
import { clampBetween } from "../../../layout/geometry.ts";
import type { AnchoredBox } from "../../../layout/stage/labelPlacement.ts";
import type { ReplicaLayout } from "../../../layout/stage/stageLayout.ts";
import { appendHtml, appendSvg, setVisible, writeAttribute, writeBox, writeStyle, writeText } from "./domUpdates.ts";
import { FAULT_ICONS, type MachineFault } from "./machineFaults.ts";

interface FaultBadge {
  readonly applyLayout: (replica: ReplicaLayout) => void;
  /** With `isOpen`, shows the shortest wording even if only the icon fits. */
  readonly draw: (faults: readonly MachineFault[], isOpen: boolean) => void;
}

const EDGE_MARGIN = 2;

/** The longest wording comes first. Faults that are not named are counted. */
function listWordings(faults: readonly MachineFault[]): readonly string[] {
  const labels = faults.map((fault) => fault.label);
  if (labels.length < 2) return labels;
  const abbreviate = (count: number): string =>
    [...labels.slice(0, count), ...(labels.length > count ? [plural(labels.length - count, "more fault")] : [])].join(
      ", ",
    );
  return [abbreviate(2), abbreviate(1), `${labels[0]}, +${labels.length - 1}`];
}

export function createFaultBadge(parent: Element): FaultBadge {
  const space = appendHtml(parent, "div", "stage-fault-space", { "aria-hidden": "true" });
  const element = appendHtml(space, "div", "stage-fault box strong", { hidden: "" });
  const icon = appendSvg(appendSvg(element, "svg", "", { viewBox: "-9 -9 18 18" }), "path", "", { "stroke-width": 2 });
  const label = appendHtml(element, "span", "");
  let box: AnchoredBox | undefined;
  let drawnKey = "";

  const applyLayout = ({ x, y, faultBadge }: ReplicaLayout): void => {
    box = faultBadge;
    drawnKey = "";
    if (faultBadge === undefined) return;
    writeBox(space, { ...faultBadge, x: faultBadge.x - x, y: faultBadge.y - y });
    writeAttribute(space, "data-align", faultBadge.align);
  };

  const keepOnStage = (left: number): void => {
    const limit = (parent.closest(".stage-nodes")?.clientWidth ?? 0) - element.offsetWidth - EDGE_MARGIN;
    writeStyle(element, "--shift", `${clampBetween(EDGE_MARGIN, left, limit) - left}px`);
  };

  const setExpanded = (isExpanded: boolean): void => {
    if (space.hasAttribute("data-expanded") === isExpanded) return;
    space.toggleAttribute("data-expanded", isExpanded);
    const figure = parent.closest(".stage-figure");
    figure?.toggleAttribute("data-fault-expanded", figure.querySelector(".stage-fault-space[data-expanded]") !== null);
  };

  const draw = (faults: readonly MachineFault[], isOpen: boolean): void => {
    const [first] = faults;
    setVisible(element, first !== undefined);
    if (first === undefined) setExpanded(false);
    if (first === undefined || box === undefined) return;
    const variants = listWordings(faults);
    // Measuring forces a layout, so it happens only after a change.
    const key = `${variants} ${isOpen} ${document.fonts?.status}`;
    if (key === drawnKey) return;
    drawnKey = key;
    const { x, width } = box;
    writeAttribute(icon, "d", FAULT_ICONS[first.kind]);
    setExpanded(false);
    setVisible(label, true);
    for (const variant of variants) {
      writeText(label, variant);
      if (element.offsetWidth <= width) return;
    }
    keepOnStage(x + element.offsetLeft);
    setVisible(label, isOpen);
    setExpanded(isOpen);
  };

  return { applyLayout, draw };
}
