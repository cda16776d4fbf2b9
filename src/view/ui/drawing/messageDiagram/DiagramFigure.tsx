/**
 * Draws a laid-out message diagram as SVG groups. Every colour is an attribute, so the same markup works in the page
 * and in a file.
 */
import { curveCatmullRom, curveLinear, line } from "d3";
import type { ReactNode } from "react";
import { formatClock, formatDuration } from "../../../../base/formatTime.ts";
import { type Address, isReplica } from "../../../../base/ids.ts";
import { type Micros, micros } from "../../../../base/units.ts";
import type { ClusterStatus } from "../../../../model/protocol/steps/clusterStatus.ts";
import { boxCentredAt, centreOf, direction, type Point } from "../../../layout/geometry.ts";
import type { PlacedArrow, PlacedLabel } from "../../../layout/messageDiagram/arrowLabels.ts";
import type { DiagramArrow, MarkTone } from "../../../layout/messageDiagram/diagramContent.ts";
import { BAND_PADDING, type PlacedMark, type PlacedRow } from "../../../layout/messageDiagram/diagramGrid.ts";
import {
  AXIS_WIDTH,
  type DiagramLayout,
  HEAD_NAME_HEIGHT,
  type LifelinePart,
  listHeadLines,
  type VerticalLine,
} from "../../../layout/messageDiagram/diagramLayout.ts";
import {
  estimateTextWidth,
  FONT_SIZE,
  LINE_HEIGHT,
  SMALL_FONT_SIZE,
} from "../../../layout/messageDiagram/diagramText.ts";
import type { Palette } from "../figures/palette.ts";
import type { TermHues } from "../figures/termHues.ts";

export interface FigureProps {
  readonly layout: DiagramLayout;
  readonly palette: Palette;
  readonly hueOf: TermHues;
}

type Colours = Omit<FigureProps, "layout">;

/** A route with more corners than this is a sampled curve. */
const MAX_CORNERS = 4;

export function formatPath(points: readonly Point[], isSmooth: boolean = points.length > MAX_CORNERS): string {
  const draw = line<Point>(
    ({ x }) => x,
    ({ y }) => y,
  );
  return draw.digits(1).curve(isSmooth ? curveCatmullRom : curveLinear)(points) ?? "";
}

interface TextProps extends Point {
  readonly colour: string;
  readonly size?: number;
  readonly weight?: number;
  readonly anchor?: "start" | "middle" | "end";
  /** The colour of an outline that hides the lines behind the text. */
  readonly halo?: string;
  readonly children: string;
}

/** One line of text, whose vertical middle is at `y`. */
function Text({ x, y, colour, size = SMALL_FONT_SIZE, weight = 600, anchor = "middle", halo, children }: TextProps) {
  const outline = halo && ({ stroke: halo, strokeWidth: 4, strokeLinejoin: "round", paintOrder: "stroke" } as const);
  return (
    <text x={x} y={y + 0.36 * size} fill={colour} fontSize={size} fontWeight={weight} textAnchor={anchor} {...outline}>
      {children}
    </text>
  );
}

function findHue(address: Address, { members }: ClusterStatus, hueOf: TermHues): number {
  return hueOf(members.find((member) => member.address === address)?.term ?? 0);
}

/** The names of the columns, with the terms, leaders and faults of `status`. It is `layout.headHeight` tall. */
export function DiagramHeads({ layout, palette, hueOf, status }: FigureProps & { readonly status: ClusterStatus }) {
  const y = HEAD_NAME_HEIGHT / 2 + 1;
  return layout.columns.map((column) => {
    const { address, name, x } = column;
    const isDown =
      isReplica(address) && !status.members.some((member) => member.address === address && member.state !== "down");
    const isRound = isReplica(address) && !column.isStandIn;
    const isFilled = isRound && !isDown;
    const hue = findHue(address, status, hueOf);
    const height = isReplica(address) ? 32 : 26;
    const width = Math.max(32, estimateTextWidth(name, FONT_SIZE) + 14);
    return (
      <g key={address} fontFamily={palette.font}>
        <rect
          {...boxCentredAt({ x, y }, { width, height })}
          rx={isRound ? 16 : 5}
          fill={isFilled ? palette.hue[hue] : palette.surface}
          stroke={isFilled ? palette.edge[hue] : palette.ink2}
          strokeWidth={1.5}
          strokeDasharray={isDown ? "4 3" : undefined}
        />
        <Text x={x} y={y} size={FONT_SIZE} weight={700} colour={(isFilled && palette.onHue[hue]) || palette.ink}>
          {name}
        </Text>
        {listHeadLines(column, status).map((text, index) => (
          <Text key={text} x={x} y={HEAD_NAME_HEIGHT + (index + 0.5) * LINE_HEIGHT} colour={palette.ink2} weight={500}>
            {text}
          </Text>
        ))}
      </g>
    );
  });
}

/** A leader's line is thick, and the line of a member that does not run is broken. */
function Lifeline({ part: { x, top, bottom, member }, palette, hueOf }: Colours & { readonly part: LifelinePart }) {
  const isLeader = member?.role === "leader";
  const hasTerm = member !== undefined && member.term > 0 && member.state !== "down";
  return (
    <path
      d={`M${x} ${top}V${bottom}`}
      stroke={hasTerm ? palette.edge[hueOf(member.term)] : palette.lineStrong}
      strokeWidth={isLeader ? 5 : 1.5}
      strokeOpacity={hasTerm ? 0.6 : undefined}
      strokeDasharray={{ up: undefined, down: "3 7", paused: "9 4" }[member?.state ?? "up"]}
    />
  );
}

function Wall({ wall: { x, top, bottom }, palette }: { readonly wall: VerticalLine; readonly palette: Palette }) {
  const corners = Math.floor((bottom - top) / 6) + 1;
  const points = Array.from({ length: corners }, (_, index) => ({ x: x + (index % 2 ? 3 : -3), y: top + 6 * index }));
  return <path d={formatPath(points, false)} stroke={palette.lineStrong} strokeWidth={1.5} />;
}

function chooseMarkColours(tone: MarkTone, hue: number, palette: Palette): readonly (string | undefined)[] {
  const { surface, ink, ink2, ink3, amber, amberText, onAmber, red } = palette;
  const fillStrokeTextAndNote = {
    plain: [surface, ink, ink, ink2],
    logged: [surface, ink3, ink2, ink2],
    result: [ink, ink, surface, ink2],
    warning: [amber, amberText, onAmber, amberText],
    lost: [surface, red, red, red],
    term: [palette.hue[hue], palette.edge[hue], palette.onHue[hue], ink2],
  };
  return fillStrokeTextAndNote[tone];
}

function Mark({ mark, hue, palette }: { readonly mark: PlacedMark; readonly hue: number; readonly palette: Palette }) {
  const { text, tone, isNote, box } = mark;
  const [fill, stroke, textColour = "", noteColour = ""] = chooseMarkColours(tone, hue, palette);
  const frame = { rx: 5, fill, stroke, strokeWidth: 1.5, strokeDasharray: tone === "logged" ? "4 3" : undefined };
  return (
    <>
      {isNote ? <rect {...box} y={box.y + 1} fill={palette.surface} /> : <rect {...box} {...frame} />}
      <Text
        {...centreOf(box)}
        colour={isNote ? noteColour : textColour}
        size={isNote ? SMALL_FONT_SIZE : FONT_SIZE}
        weight={isNote ? 550 : 650}
      >
        {text}
      </Text>
    </>
  );
}

/** Stands for a step that has no box. */
function Dot({ row: { step, y, marks }, layout, palette }: FigureProps & { readonly row: PlacedRow }) {
  const x = layout.columns.find(({ address }) => address === step.actor)?.x;
  const hasBox = marks.some(({ address, isNote }) => address === step.actor && !isNote);
  return x === undefined || hasBox ? null : <circle cx={x} cy={y} r={3.5} fill={palette.ink} stroke="none" />;
}

function chooseArrowColour({ term }: DiagramArrow, isMinor: boolean, { palette, hueOf }: Colours): string {
  return isMinor ? palette.ink3 : (palette.edge[hueOf(term ?? 0)] ?? palette.ink);
}

const ARROW_TIPS: Readonly<Record<DiagramArrow["fate"], string>> = {
  arrived: "M-1 0L-9 -3.4V3.4Z",
  inFlight: "M-7 -4.5L0 0L-7 4.5",
  lost: "M-4.5 -4.5L4.5 4.5M-4.5 4.5L4.5 -4.5",
};

function Arrow({ placed: { arrow, points }, ...colours }: Colours & { readonly placed: PlacedArrow }) {
  const { fate, isMinor } = arrow;
  const [previous = { x: 0, y: 0 }, tip = previous] = points.slice(-2);
  const { x, y } = fate === "lost" ? { x: 1, y: 0 } : direction(previous, tip);
  const colour = chooseArrowColour(arrow, isMinor, colours);
  return (
    <g stroke={colour} strokeWidth={isMinor ? 1 : 1.8} strokeLinejoin="round" data-message={arrow.id}>
      <path d={formatPath(points)} strokeDasharray={fate === "inFlight" ? "6 3" : undefined} />
      <path
        d={ARROW_TIPS[fate]}
        transform={`matrix(${[x, y, -y, x, tip.x, tip.y].map((value) => value.toFixed(2)).join(" ")})`}
        fill={fate === "arrived" ? colour : "none"}
        strokeWidth={fate === "lost" ? 2.2 : undefined}
      />
    </g>
  );
}

function Label({ label: { arrows, isMinor, box }, ...colours }: Colours & { readonly label: PlacedLabel }) {
  if (box === undefined) return null;
  const { ink, ink3, surface } = colours.palette;
  return (
    <Text
      {...centreOf(box)}
      colour={isMinor ? ink3 : ink}
      size={isMinor ? SMALL_FONT_SIZE : FONT_SIZE}
      weight={isMinor ? 450 : 600}
      halo={surface}
    >
      {arrows[0].label}
    </Text>
  );
}

interface BodyProps extends FigureProps {
  /** Limits the drawing to what lies between these heights. */
  readonly range?: { readonly top: number; readonly bottom: number } | undefined;
  readonly formatTick?: ((at: Micros) => string) | undefined;
}

/** Everything below the column heads. */
export function DiagramBody({ range, formatTick = formatClock, ...props }: BodyProps): ReactNode {
  const { layout, ...colours } = props;
  const { palette } = colours;
  const { top = 0, bottom = layout.height } = range ?? {};
  const isShown = (from = 0, to = from): boolean => to >= top && from <= bottom;
  const rows = [...layout.rows.entries()].filter(([, row]) => isShown(row.top, row.bottom));
  const bands = rows.flatMap(([index, { band, step }]) => (band ? { ...band, index, ...step.band } : []));
  return (
    <g fill="none" fontFamily={palette.font}>
      {layout.ticks
        .filter(({ y }) => isShown(y))
        .map(({ y, at, skipped }) => (
          <g key={y}>
            <path d={`M${AXIS_WIDTH} ${y}H${layout.width}`} stroke={palette.line} strokeDasharray={skipped && "2 4"} />
            <Text x={AXIS_WIDTH - 4} y={y} anchor="end" colour={palette.ink3} weight={450}>
              {skipped ? `+${formatDuration(micros(skipped))}` : formatTick(micros(at))}
            </Text>
          </g>
        ))}
      {layout.lifelines.map((part) => (
        <Lifeline key={`${part.x} ${part.top} ${part.bottom}`} part={part} {...colours} />
      ))}
      {layout.walls.map((wall) => (
        <Wall
          key={`${wall.x} ${wall.top}`}
          wall={{ x: wall.x, top: wall.top, bottom: Math.min(wall.bottom, bottom) }}
          palette={palette}
        />
      ))}
      {bands.map(({ index, box, isRoutine }) => (
        <rect key={index} {...box} fill={isRoutine ? palette.panel : palette.line} fillOpacity={0.85} />
      ))}
      <path
        d={layout.bars.map((bar) => `M${bar.x} ${bar.top}V${bar.bottom}`).join("")}
        stroke={palette.ink}
        strokeWidth={6}
      />
      {rows.map(([index, row]) => (
        <Dot key={index} row={row} {...props} />
      ))}
      {rows.flatMap(([index, { step, marks }]) =>
        marks.map((mark) => (
          <Mark
            key={`${index} ${mark.address} ${mark.box.y}`}
            mark={mark}
            hue={findHue(mark.address, step.status, colours.hueOf)}
            palette={palette}
          />
        )),
      )}
      {layout.arrows
        .filter(({ points }) => isShown(points[0]?.y, points.at(-1)?.y))
        .map((placed) => (
          <Arrow key={placed.arrow.id} placed={placed} {...colours} />
        ))}
      {bands.flatMap(({ index, box, lines, isRoutine }) =>
        lines.map((text, lineIndex) => (
          <Text
            key={`${index} ${box.y + lineIndex}`}
            x={BAND_PADDING}
            y={box.y + BAND_PADDING / 2 + (lineIndex + 0.5) * LINE_HEIGHT}
            anchor="start"
            colour={isRoutine ? palette.ink3 : palette.ink}
            weight={isRoutine ? 450 : 600}
            halo={isRoutine ? palette.panel : palette.line}
          >
            {text}
          </Text>
        )),
      )}
      {layout.labels
        .filter(({ box }) => isShown(box?.y))
        .map((label) => (
          <Label key={label.arrows[0].id} label={label} {...colours} />
        ))}
    </g>
  );
}
