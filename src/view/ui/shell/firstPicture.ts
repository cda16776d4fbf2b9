/** The startup screen. It draws the running cluster without React while the rest of the app loads. */

import { OPENING_STORY } from "../../narration/openingStory.ts";
import type { FrameSource } from "../../store/frameSource.ts";
import { resolveTabStops } from "../drawing/figures/tabStops.ts";
import { NARROW_VIEWPORT } from "../shared/browser/breakpoints.ts";
import { getInitialPanels } from "../shared/browser/panelPreferences.ts";
import { FIRST_LESSON_INPUT, recordEarlyInput } from "../shared/startup/earlyInput.ts";
import { StagePainter } from "../views/cluster/stage/stagePainter.ts";
import { keepTextFitted } from "../views/cluster/storyPanel/fitText.ts";
import "../shared/styles/page.css";
import "./app.css";
import "./aroundStage.css";
import "./sidePanelGrid.css";
import "../views/cluster/stage/stage.css";
import "../views/cluster/stage/figures.css";
import "../views/cluster/stage/nodes.css";
import "../views/cluster/stage/labels.css";
import "../views/cluster/stage/clients.css";
import "../views/cluster/stage/legend.css";
import "../views/cluster/storyPanel/steps.css";
import "./firstPicture.css";

interface StartupScreen {
  readonly showLoadFailure: () => void;
  /** Stops drawing. The caller then replaces the elements. */
  readonly end: () => void;
}

function createElement<Name extends keyof HTMLElementTagNameMap>(
  name: Name,
  className: string,
  ...children: readonly (Element | string)[]
): HTMLElementTagNameMap[Name] {
  const element = document.createElement(name);
  element.className = className;
  element.append(...children);
  return element;
}

function button(className: string, text: string, onPress: () => void): HTMLButtonElement {
  const element = createElement("button", className, text);
  element.type = "button";
  element.addEventListener("click", onPress);
  return element;
}

/** Builds the same opening text that `StoryPanel` shows once React has loaded. */
function createOpeningText(): HTMLElement {
  const { sentence, reason, question, label, key } = OPENING_STORY;
  const step = button("steps-button", label, () => {
    recordEarlyInput(key);
    step.setAttribute("aria-busy", "true");
  });
  step.append(createElement("kbd", "", key.toUpperCase()));
  const lesson = button("link-button", "take the first lesson", () => recordEarlyInput(FIRST_LESSON_INPUT));
  return createElement(
    "section",
    "steps",
    createElement(
      "div",
      "steps-narration",
      createElement("h2", "steps-sentence", sentence),
      createElement("p", "steps-reason", reason),
    ),
    createElement(
      "div",
      "steps-next",
      createElement("p", "steps-question", question),
      step,
      createElement("p", "steps-note", "or ", lesson),
    ),
  );
}

/** Renders the startup screen into `root`, and redraws the stage on every frame until `end` is called. */
export function showStartupScreen(root: HTMLElement, frames: FrameSource): StartupScreen {
  const isDark = matchMedia("(prefers-color-scheme: dark)").matches;
  document.documentElement.dataset.theme = isDark ? "dark" : "light";
  const { all, panel, foot } = getInitialPanels(location);
  // On a phone, `decideLayout` will collapse the timeline to make room for the side panel.
  const isTimelineExpanded = foot && !(panel && matchMedia(NARROW_VIEWPORT).matches);
  const scope = all ? "all" : "plain";
  const container = createElement("div", "stage-plane");
  const surface = createElement("div", "stage-figure");
  const canvas = createElement("canvas", "stage-flights");
  container.append(surface, canvas);
  const viewport = createElement("div", "stage", createElement("div", "stage-window", container));
  viewport.inert = true;
  const openingText = createOpeningText();
  // The legend is empty, but reserves its row.
  const cells = createElement(
    "div",
    "app-stage",
    openingText,
    viewport,
    ...(all ? [createElement("div", "stage-legend")] : []),
  );
  cells.dataset.picture = "stage";
  const stage = createElement("div", "app-middle", cells);
  const note = createElement("p", "first-picture-note", "The cluster is running. Loading the controls…");
  note.setAttribute("role", "status");
  const footer = createElement("div", "foot");
  footer.dataset.open = String(isTimelineExpanded);
  const time = createElement("div", "app-time", footer);
  const page = createElement("main", "app", createElement("div", "app-bar", note), stage, time);
  Object.assign(page.dataset, { words: "large", timeline: String(isTimelineExpanded), boot: "picture" });
  root.replaceChildren(page);
  if (panel) {
    page.dataset.panel = "shared";
    cells.append(createElement("div", "app-side"));
  }
  const stopFitting = keepTextFitted(openingText);
  const painter = new StagePainter({
    elements: { viewport, container, surface, canvas },
    frames,
    getUiState: (frame) => ({
      selection: undefined,
      message: undefined,
      focusStops: resolveTabStops(frame),
      linksToSever: new Set(),
      showsLogTerms: false,
      scope,
    }),
  });
  return {
    showLoadFailure: () => {
      note.dataset.missing = "";
      note.textContent = "The controls could not be loaded. Wait while the page retries, or reload it.";
    },
    end: () => {
      stopFitting();
      painter.destroy();
    },
  };
}
