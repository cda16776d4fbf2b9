/** The "Export" button of the message diagram, and its menu of file formats. */
import { Menu } from "@base-ui/react/menu";
import { Download } from "lucide-react";
import { createContext, useContext } from "react";
import { lazyModule } from "../../../../../base/lazyModules.ts";
import { notifyOnError } from "../../../../controllers/notifyOnError.ts";
import type { DiagramContent } from "../../../../layout/messageDiagram/diagramContent.ts";
import { useOverlay } from "../../../shared/controls/lazyComponent.tsx";
import { MenuItemLabel } from "../../../shared/controls/MenuItemLabel.tsx";
import { PopupButton, type PopupProps } from "../../../shared/controls/PopupButton.tsx";
import { PopupMenu } from "../../../shared/controls/PopupMenu.tsx";
import { useServices } from "../../../shared/hooks/appContext.ts";
import type { DiagramFormat } from "./exportDiagram.ts";

interface ExportMenuProps {
  /** Undefined while the diagram is loading. */
  readonly content: DiagramContent | undefined;
  readonly title: string;
  /** Set while the diagram is drawn to scale. Slides always have one row for each step. */
  readonly pixelsPerMs?: number | undefined;
}

const FORMATS: readonly { readonly format: DiagramFormat; readonly name: string; readonly note?: string }[] = [
  { format: "svg", name: "Figure (SVG)" },
  { format: "png", name: "Figure (PNG)" },
  { format: "mermaid", name: "Mermaid text" },
  { format: "printedSlides", name: "Slides", note: "One page for each step, to print or save as PDF" },
  { format: "zippedSlides", name: "Slides (zip of SVG files)" },
];

const diagramFiles = lazyModule(() => import("./exportDiagram.ts"));
const shivizLog = lazyModule(() => import("./saveShivizLog.ts"));

/** `PopupButton` passes no props of ours to its popup. */
const ExportContext = createContext<ExportMenuProps>({ content: undefined, title: "" });

function FormatMenu(props: PopupProps) {
  const services = useServices();
  const { content, ...figure } = useContext(ExportContext);
  useOverlay(props.isOpen ? () => props.onOpen(false) : undefined);
  const save = async (format: DiagramFormat): Promise<void> =>
    content && (await diagramFiles.load()).exportDiagram(format, { content, ...figure }, services);
  const saveLog = async (): Promise<void> => (await shivizLog.load()).saveShivizLog(services);
  return (
    <PopupMenu {...props}>
      {FORMATS.map(({ format, name, note }) => (
        <Menu.Item
          key={format}
          className="menu-item"
          disabled={content === undefined}
          onClick={() => void notifyOnError(services, () => save(format))}
        >
          <MenuItemLabel name={name} note={note} />
        </Menu.Item>
      ))}
      <Menu.Separator className="menu-line" />
      <Menu.Item className="menu-item" onClick={() => void notifyOnError(services, saveLog)}>
        <MenuItemLabel name="ShiViz log" note="Every event of the run" />
      </Menu.Item>
    </PopupMenu>
  );
}

export function ExportMenu(props: ExportMenuProps) {
  return (
    <ExportContext value={props}>
      <PopupButton kind="quiet" popupKind="menu" popup={FormatMenu}>
        <Download size={16} aria-hidden="true" />
        <span className="spacetime-export">Export</span>
      </PopupButton>
    </ExportContext>
  );
}
