/** The tools of the message diagram: what it shows, its scale, the export, and its place on the page. */

import { median } from "d3";
import { Columns2, Minus, Plus, Square, X } from "lucide-react";
import { type ReactNode, useRef } from "react";
import { clampBetween } from "../../../layout/geometry.ts";
import type { DiagramContent } from "../../../layout/messageDiagram/diagramContent.ts";
import { selectItemNoun } from "../../../store/itemNoun.ts";
import { TooltipButton } from "../../shared/controls/ActionButton.tsx";
import { Button } from "../../shared/controls/Button.tsx";
import { moveFocus } from "../../shared/controls/moveFocus.ts";
import { SegmentedControl } from "../../shared/controls/SegmentedControl.tsx";
import { useRovingTabIndex } from "../../shared/controls/useRovingTabIndex.ts";
import { useViewState } from "../../shared/hooks/appContext.ts";
import { ExportMenu } from "./export/ExportMenu.tsx";

export type DiagramScope = "item" | "everything";

interface ToolbarProps {
  readonly content: DiagramContent | undefined;
  readonly title: string;
  /** Undefined while no item is followed. */
  readonly scope: DiagramScope | undefined;
  readonly onScope: (scope: DiagramScope) => void;
  readonly pixelsPerMs: number | undefined;
  readonly onScale: (pixelsPerMs: number | undefined) => void;
  readonly isNarrow: boolean;
}

/** The height in pixels that an arrow of the median latency has at first. */
const TYPICAL_ARROW_HEIGHT = 44;
const DEFAULT_LATENCY_MS = 15;
const MIN_PIXELS_PER_MS = 0.05;
const MAX_PIXELS_PER_MS = 200;

function chooseScale(content: DiagramContent | undefined): number {
  const latency = median(content?.arrows ?? [], ({ start, end }) => (end.at - start.at) / 1_000 || undefined);
  return TYPICAL_ARROW_HEIGHT / (latency ?? DEFAULT_LATENCY_MS);
}

export function Toolbar({ content, title, scope, onScope, pixelsPerMs, onScale, isNarrow }: ToolbarProps): ReactNode {
  const isBeside = useViewState((state) => state.view === "both");
  const noun = useViewState(selectItemNoun);
  const openView = useViewState((state) => state.openView);
  const bar = useRef<HTMLDivElement>(null);
  useRovingTabIndex(bar);
  const setScale = (scale: number): void => onScale(clampBetween(MIN_PIXELS_PER_MS, scale, MAX_PIXELS_PER_MS));
  return (
    <div
      ref={bar}
      className="spacetime-tools row gap-1 wrap raised border-below pad-y-1 pad-x-2"
      role="toolbar"
      aria-label="Message diagram"
      tabIndex={-1}
      onKeyDown={moveFocus}
    >
      {scope === undefined ? null : (
        <SegmentedControl
          label="Messages of"
          value={scope}
          choices={[
            { value: "item", label: `This ${noun.singular}` },
            { value: "everything", label: "Everything" },
          ]}
          onChoose={onScope}
        />
      )}
      <Button
        className="inverts"
        aria-pressed={pixelsPerMs !== undefined}
        onClick={() => (pixelsPerMs === undefined ? setScale(chooseScale(content)) : onScale(undefined))}
      >
        To scale
      </Button>
      {pixelsPerMs === undefined ? null : (
        <>
          <TooltipButton name="Zoom out" kind="icon" onClick={() => setScale(pixelsPerMs / 2)}>
            <Minus size={16} aria-hidden="true" />
          </TooltipButton>
          <TooltipButton name="Zoom in" kind="icon" onClick={() => setScale(pixelsPerMs * 2)}>
            <Plus size={16} aria-hidden="true" />
          </TooltipButton>
        </>
      )}
      <div className="row gap-0 push-right">
        <ExportMenu content={content} title={title} pixelsPerMs={pixelsPerMs} />
        {isNarrow ? null : (
          <TooltipButton
            name={isBeside ? "Show only the diagram" : "Show beside the cluster"}
            kind="icon"
            onClick={() => openView(isBeside ? "spacetime" : "both")}
          >
            {isBeside ? <Square size={16} aria-hidden="true" /> : <Columns2 size={16} aria-hidden="true" />}
          </TooltipButton>
        )}
        <TooltipButton name="Close the diagram" kind="icon" onClick={() => openView("stage")}>
          <X size={16} aria-hidden="true" />
        </TooltipButton>
      </div>
    </div>
  );
}
