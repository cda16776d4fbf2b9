/** The root of a diagram. It is busy, and soon dimmed, until the diagram's answers match the clock. */
import type { ComponentProps, ReactNode } from "react";
import { UPDATING_TEXT, useDiagramLag } from "../hooks/diagramLag.ts";
import "./clockedSection.css";

export function ClockedSection({ children, ...attributes }: ComponentProps<"section">): ReactNode {
  const lag = useDiagramLag();
  return (
    <section {...attributes} aria-busy={lag !== "none"} data-outdated={lag === "noticeable" ? "" : undefined}>
      {children}
      {lag === "noticeable" ? <p className="outdated-notice">{UPDATING_TEXT}</p> : null}
    </section>
  );
}
