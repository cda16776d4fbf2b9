/**
 * The tools of the space-time diagram: spacing of events, zoom, following the playhead, export, direction of time, and
 * position on the page.
 */
import { Columns2, Download, LocateFixed, Minus, MoveDown, MoveRight, Plus, Square, X } from "lucide-react";
import { useRef, useState } from "react";
import { useStore } from "zustand";
import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import { TooltipButton } from "../../shared/controls/ActionButton.tsx";
import { Button } from "../../shared/controls/Button.tsx";
import { moveFocus } from "../../shared/controls/moveFocus.ts";
import { SegmentedControl } from "../../shared/controls/SegmentedControl.tsx";
import { useRovingTabIndex } from "../../shared/controls/useRovingTabIndex.ts";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import type { DiagramView } from "./diagramView.ts";
import { savePng, saveShivizLog, saveSvg } from "./exportFiles.ts";
import type { SpacetimeStore } from "./spacetimeStore.ts";

interface ToolbarProps {
  readonly diagram: SpacetimeStore;
  readonly view: DiagramView | undefined;
  readonly isNarrow: boolean;
}

const EXPORT_FORMATS = [
  { kind: "svg", name: "SVG" },
  { kind: "png", name: "PNG" },
  { kind: "shiviz", name: "ShiViz log" },
] as const;

/** Buttons that save the diagram in different file formats. */
function ExportButtons({ view }: Pick<ToolbarProps, "view">) {
  const services = useServices();
  const [isOpen, setOpen] = useState(false);
  const make = (kind: (typeof EXPORT_FORMATS)[number]["kind"]) =>
    void notifyOnError(services, async () => {
      const picture = view?.picture();
      if (kind === "shiviz") await saveShivizLog(services);
      else if (picture === undefined) throw new Error("the diagram has not been drawn yet");
      else if (kind === "svg") saveSvg(picture, services);
      else await savePng(picture, services);
    });
  return (
    <>
      <TooltipButton name="Export" kind="icon" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        <Download size={16} aria-hidden="true" />
      </TooltipButton>
      {isOpen
        ? EXPORT_FORMATS.map(({ kind, name }) => (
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
  const isBeside = useViewState((state) => state.view === "both");
  const openView = useViewState((state) => state.openView);
  const bar = useRef<HTMLDivElement>(null);
  useRovingTabIndex(bar);
  return (
    <div
      ref={bar}
      className="whole-row row gap-0 wrap raised border-below pad-y-1 pad-x-2"
      role="toolbar"
      aria-label="Space-time diagram"
      tabIndex={-1}
      onKeyDown={moveFocus}
    >
      <SegmentedControl
        label="Spacing"
        value={spacing}
        choices={[
          { value: "true", label: "To scale" },
          { value: "even", label: "Even" },
        ]}
        onChoose={(value) => diagram.setState({ spacing: value })}
      />
      <TooltipButton name="Zoom out" kind="icon" onClick={() => view?.zoomBy(0.5)}>
        <Minus size={16} aria-hidden="true" />
      </TooltipButton>
      <TooltipButton name="Zoom in" kind="icon" onClick={() => view?.zoomBy(2)}>
        <Plus size={16} aria-hidden="true" />
      </TooltipButton>
      <TooltipButton
        name="Follow the playhead"
        kind="icon"
        aria-pressed={isFollowing}
        onClick={() => diagram.setState({ isFollowing: !isFollowing })}
      >
        <LocateFixed size={16} aria-hidden="true" />
      </TooltipButton>
      <ExportButtons view={view} />
      <div className="row gap-0 push-right">
        {isNarrow ? null : (
          <>
            <TooltipButton
              name={isDown ? "Horizontal time axis" : "Vertical time axis"}
              kind="icon"
              onClick={() => diagram.setState({ direction: isDown ? "right" : "down" })}
            >
              {isDown ? <MoveRight size={16} aria-hidden="true" /> : <MoveDown size={16} aria-hidden="true" />}
            </TooltipButton>
            <TooltipButton
              name={isBeside ? "Show only the diagram" : "Show beside the cluster"}
              kind="icon"
              onClick={() => openView(isBeside ? "spacetime" : "both")}
            >
              {isBeside ? <Square size={16} aria-hidden="true" /> : <Columns2 size={16} aria-hidden="true" />}
            </TooltipButton>
          </>
        )}
        <TooltipButton name="Close the diagram" kind="icon" onClick={() => openView("stage")}>
          <X size={16} aria-hidden="true" />
        </TooltipButton>
      </div>
    </div>
  );
}
