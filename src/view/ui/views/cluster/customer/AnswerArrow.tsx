/** The arrow from the replica that answered a search to the customer window. */

import { type ReactElement, useMemo } from "react";
import type { CustomerMarker } from "../../../../layout/customerMarker.ts";
import { layoutResponseArrow } from "../../../../layout/responseArrow.ts";
import type { StageLayout } from "../../../../layout/stageLayout.ts";
import { shownName } from "../../../../names/shownNames.ts";
import { CUSTOM_MEDIA_QUERIES } from "../../../shared/browser/breakpoints.ts";
import { useCustomer } from "../../../shared/hooks/useCustomer.ts";
import { useMediaQuery } from "../../../shared/hooks/useMediaQuery.ts";

const LINE_HEIGHT = 16;

interface CustomerProps {
  readonly marker: CustomerMarker;
  readonly client: string;
  readonly answered: string;
}

function Customer({ marker: { x, y, width, height, hasWords }, client, answered }: CustomerProps): ReactElement {
  const lines = hasWords ? [answered, `${client}’s customer`] : [client];
  const top = y + (height - (lines.length - 1) * LINE_HEIGHT) / 2;
  return (
    <>
      <rect x={x} y={y} width={width} height={height} rx={6} />
      {lines.map((line, row) => (
        <text key={line} className="centred" x={x + width / 2} y={top + row * LINE_HEIGHT}>
          {line}
        </text>
      ))}
    </>
  );
}

/** Hidden from screen readers, because the narration gives the same information. */
export default function AnswerArrow({ layout }: { readonly layout: StageLayout }) {
  const customer = useCustomer();
  const server = customer?.server;
  const isBeside = useMediaQuery(CUSTOM_MEDIA_QUERIES["--low-not-phone"]);
  const way = useMemo(() => server && layoutResponseArrow(layout, server, isBeside), [layout, server, isBeside]);
  if (customer === undefined || server === undefined || way === undefined) return null;
  const answered = `${shownName(server)} ${customer.isInstead ? "would answer" : "answered"}`;
  const { width, height } = layout.size;
  return (
    <svg className="answer-arrow cover wide tall" viewBox={`0 0 ${width} ${height}`} aria-hidden="true">
      <path d={way.line} />
      <path d={way.head} />
      {way.label === undefined ? null : (
        <text x={way.label.x} y={way.label.y} textAnchor={way.label.anchor}>
          {answered}
        </text>
      )}
      {way.customer && <Customer marker={way.customer} client={shownName(customer.shop)} answered={answered} />}
    </svg>
  );
}
