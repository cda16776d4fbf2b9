/** One titled bar whose parts lie on a time axis. It belongs in a `dl` of the class `drill-bars`. */
import type { CSSProperties, ReactNode } from "react";
import type { TimeSpan } from "../../../../model/protocol/requests/causes.ts";
import { type BarPart, fractionOfAxis } from "./barParts.ts";

interface TimeBarProps {
  readonly title: string;
  /** Replaces the picture for screen readers. */
  readonly description: string;
  readonly parts: readonly BarPart[];
  readonly axis: TimeSpan;
}

export function TimeBar({ title, description, parts, axis }: TimeBarProps): ReactNode {
  const styleOf = (part: BarPart): CSSProperties => ({
    marginLeft: `min(${100 * fractionOfAxis({ from: axis.from, to: part.from }, axis)}%, 100% - 3px)`,
    width: `${100 * fractionOfAxis(part, axis)}%`,
  });
  return (
    <>
      <dt className="muted">{title}</dt>
      <dd>
        <span className="sr-only">{description}</span>
        <div className="drill-bar" aria-hidden="true">
          {parts.map((part) => (
            <span key={`${part.from} ${part.text}`} data-tone={part.tone} style={styleOf(part)}>
              {part.textPosition === "inside" ? <span>{part.text}</span> : null}
            </span>
          ))}
        </div>
        <div className="drill-key muted" aria-hidden="true">
          {parts
            .filter(({ textPosition }) => textPosition === "below")
            .map(({ from, tone, text }) => (
              <span key={`${from} ${text}`}>
                <span data-tone={tone} /> {text}
              </span>
            ))}
        </div>
      </dd>
    </>
  );
}
