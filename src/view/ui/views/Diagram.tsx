/** Shows one of the diagrams that replace the stage. Each is loaded when it is first needed. */
import type { ComponentType } from "react";
import type { DiagramName } from "../../../model/protocol/lessons/diagrams.ts";
import { lazyComponent } from "../shared/controls/lazyComponent.tsx";

const DIAGRAMS: Readonly<Record<DiagramName, ComponentType>> = {
  history: lazyComponent("The history", () => import("./history/HistoryDiagram.tsx")),
  logs: lazyComponent("The logs", () => import("./logs/LogsDiagram.tsx")),
  load: lazyComponent("The load diagram", () => import("./load/LoadDiagram.tsx")),
  backups: lazyComponent("The backups", () => import("./backups/BackupsDiagram.tsx")),
  ring: lazyComponent("The hash ring", () => import("./ring/HashRingDiagram.tsx")),
};

export function Diagram({ name }: { readonly name: DiagramName }) {
  const Selected = DIAGRAMS[name];
  return <Selected />;
}
