/** The first picture of the page: the stage, drawn without React, until all code is loaded. */
import { fullRows, OPENING_LANES } from "../layout/timeRows.ts";
import type { FrameSource } from "../store/frameSource.ts";
import { OPENING_STORY } from "../words/opening.ts";
import { focusStopsIn } from "./draw/clusterFigure.ts";
import { growthOf } from "./draw/palette.ts";
import { FIRST_LESSON, noteEarly } from "./early.ts";
import { openedAt } from "./opened.ts";
import { StagePainter } from "./stage/stagePainter.ts";
import { keepWordsFitted } from "./steps/fitWords.ts";
import "./styles/page.css";
import "./app.css";
import "./aroundStage.css";
import "./stage/stage.css";
import "./stage/figures.css";
import "./stage/nodes.css";
import "./stage/legend.css";
import "./steps/steps.css";
import "./firstPicture.css";

/** The functions that change or end the first picture. */
interface FirstPicture {
  /** Shows a message that the rest of the page could not be loaded. */
  readonly sayMissing: () => void;
  /** Stops drawing. The caller then replaces the elements. */
  readonly end: () => void;
}

function block<Name extends keyof HTMLElementTagNameMap>(
  name: Name,
  className: string,
  ...inside: readonly (Element | string)[]
): HTMLElementTagNameMap[Name] {
  const element = document.createElement(name);
  element.className = className;
  element.append(...inside);
  return element;
}

function button(className: string, words: string, onPress: () => void): HTMLButtonElement {
  const element = block("button", className, words);
  element.type = "button";
  element.addEventListener("click", onPress);
  return element;
}

/** The texts of a first visit, which are the same as those in `Steps` later. */
function openingWords(): HTMLElement {
  const { sentence, reason, question, label, key } = OPENING_STORY;
  const step = button("steps-button", label, () => {
    noteEarly(key);
    step.setAttribute("aria-busy", "true");
  });
  step.append(block("kbd", "", key.toUpperCase()));
  const lesson = button("link-button", "take the first lesson", () => noteEarly(FIRST_LESSON));
  return block(
    "section",
    "steps",
    block("div", "steps-told", block("h2", "steps-sentence", sentence), block("p", "steps-reason", reason)),
    block("div", "steps-next", block("p", "steps-question", question), step, block("p", "steps-note", "or ", lesson)),
  );
}

/** Fills `root` with the first picture, and draws its stage for every frame until `end` is called. */
export function firstPicture(root: HTMLElement, frames: FrameSource): FirstPicture {
  const isDark = matchMedia("(prefers-color-scheme: dark)").matches;
  document.documentElement.dataset.theme = isDark ? "dark" : "light";
  const { all, panel, foot: isFootOpen } = openedAt(location);
  const scope = all ? "all" : "plain";
  const plane = block("div", "stage-plane");
  const surface = block("div", "stage-figure");
  const canvas = block("canvas", "stage-flights");
  plane.append(surface, canvas);
  const field = block("div", "stage", block("div", "stage-window", plane));
  field.inert = true;
  const words = openingWords();
  // The legend is empty, but has its row.
  const cells = block("div", "app-stage", words, field, ...(all ? [block("div", "stage-legend")] : []));
  cells.dataset.picture = "stage";
  const stage = block("div", "app-middle", cells);
  const note = block("p", "first-picture-note", "The cluster runs. Its controls are still being loaded.");
  note.setAttribute("role", "status");
  const time = block("div", "app-time", ...(isFootOpen ? [] : [block("div", "foot")]));
  const page = block("main", "app", block("div", "app-bar", note), stage, time);
  Object.assign(page.dataset, { words: all ? "small" : "large", boot: "picture" });
  root.replaceChildren(page);
  if (panel) {
    const side = block("div", "app-side");
    side.dataset.open = "";
    page.append(side);
  }
  if (isFootOpen) time.style.setProperty("--axis-height", `${fullRows(OPENING_LANES.led, growthOf(time)).height}px`);
  const stopFitting = keepWordsFitted(words);
  const painter = new StagePainter({
    elements: { field, plane, surface, canvas },
    frames,
    interestIn: (frame) => ({
      selection: undefined,
      hovered: undefined,
      message: undefined,
      focusStops: focusStopsIn(frame),
      threatened: new Set(),
      readsLogs: false,
      scope,
    }),
  });
  return {
    sayMissing: () => {
      note.dataset.missing = "";
      note.textContent = "The controls could not be loaded. They are asked for again; or load the page again yourself.";
    },
    end: () => {
      stopFitting();
      painter.destroy();
    },
  };
}
