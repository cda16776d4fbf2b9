/**
 * The tools of the space-time diagram: spacing of events, zoom, following the playhead, export, direction of time, and
 * position on the page.
 */
import { Columns2, Download, LocateFixed, Minus, MoveDown, MoveRight, Plus, Square, X } from "lucide-react";
import { useRef, useState } from "react";
import { useStore } from "zustand";
import { attempt } from "../../page/attempt.ts";
import { useServices, useView } from "../appContext.ts";
import { TipButton } from "../controls/ActionButton.tsx";
import { Button } from "../controls/Button.tsx";
import { moveFocus } from "../controls/moveFocus.ts";
import { Segmented } from "../controls/Segmented.tsx";
import { useOneStop } from "../controls/useOneStop.ts";
import type { DiagramView } from "./diagramView.ts";
import { savePng, saveShivizLog, saveSvg } from "./exportFiles.ts";
import type { SpacetimeStore } from "./spacetimeStore.ts";

interface ToolbarProps {
  readonly diagram: SpacetimeStore;
  readonly view: DiagramView | undefined;
  readonly isNarrow: boolean;
}

const KINDS = [
  { kind: "svg", name: "SVG" },
  { kind: "png", name: "PNG" },
  { kind: "shiviz", name: "ShiViz log" },
] as const;

/** Buttons that save the diagram in different file formats. */
function ExportButtons({ view }: Pick<ToolbarProps, "view">) {
  const services = useServices();
  const [isOpen, setOpen] = useState(false);
  const make = (kind: (typeof KINDS)[number]["kind"]) =>
    void attempt(services, async () => {
      const picture = view?.picture();
      if (kind === "shiviz") await saveShivizLog(services);
      else if (picture === undefined) throw new Error("there is no picture yet");
      else if (kind === "svg") saveSvg(picture, services);
      else await savePng(picture, services);
    });
  return (
    <>
      <TipButton name="Export" kind="icon" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        <Download size={16} aria-hidden="true" />
      </TipButton>
      {isOpen
        ? KINDS.map(({ kind, name }) => (
            <Button key={kind} onClick={() => make(kind)}>
              {name}
            </Button>
          ))
        : null}
    </>
  );
}

/** The row of tools above the space-time diagram. */
export function Toolbar({ diagram, view, isNarrow }: ToolbarProps) {
  const spacing = useStore(diagram, (state) => state.spacing);
  const isDown = useStore(diagram, (state) => state.shown === "down");
  const isFollowing = useStore(diagram, (state) => state.isFollowing);
  const isBeside = useView((state) => state.picture === "both");
  const showPicture = useView((state) => state.showPicture);
  const bar = useRef<HTMLDivElement>(null);
  useOneStop(bar);
  return (
    <div
      ref={bar}
      className="whole-row row gap-0 wrap raised line-below pad-y-1 pad-x-2"
      role="toolbar"
      aria-label="Space-time diagram"
      tabIndex={-1}
      onKeyDown={moveFocus}
    >
      <Segmented
        label="Spacing"
        value={spacing}
        choices={[
          { value: "true", label: "To scale" },
          { value: "even", label: "Even" },
        ]}
        onChoose={(value) => diagram.setState({ spacing: value })}
      />
      <TipButton name="Zoom out" kind="icon" onClick={() => view?.zoomBy(0.5)}>
        <Minus size={16} aria-hidden="true" />
      </TipButton>
      <TipButton name="Zoom in" kind="icon" onClick={() => view?.zoomBy(2)}>
        <Plus size={16} aria-hidden="true" />
      </TipButton>
      <TipButton
        name="Follow the playhead"
        kind="icon"
        aria-pressed={isFollowing}
        onClick={() => diagram.setState({ isFollowing: !isFollowing })}
      >
        <LocateFixed size={16} aria-hidden="true" />
      </TipButton>
      <ExportButtons view={view} />
      <div className="row gap-0 last">
        {isNarrow ? null : (
          <>
            <TipButton
              name={isDown ? "Let time run right" : "Let time run down"}
              kind="icon"
              onClick={() => diagram.setState({ direction: isDown ? "right" : "down" })}
            >
              {isDown ? <MoveRight size={16} aria-hidden="true" /> : <MoveDown size={16} aria-hidden="true" />}
            </TipButton>
            <TipButton
              name={isBeside ? "Show the diagram alone" : "Show the stage beside it"}
              kind="icon"
              onClick={() => showPicture(isBeside ? "spacetime" : "both")}
            >
              {isBeside ? <Square size={16} aria-hidden="true" /> : <Columns2 size={16} aria-hidden="true" />}
            </TipButton>
          </>
        )}
        <TipButton name="Close the diagram" kind="icon" onClick={() => showPicture("stage")}>
          <X size={16} aria-hidden="true" />
        </TipButton>
      </div>
    </div>
  );
}
