/** The legend of the stage. It explains only shapes that are visible now or were visible a moment ago. */

import { List } from "lucide-react";
import {
  createContext,
  type ReactNode,
  type RefObject,
  type SVGProps,
  useContext,
  useEffect,
  useLayoutEffect,
  useRef,
  useState,
} from "react";
import { keepIfEqual } from "../../../../../base/equality.ts";
import type { Frame } from "../../../../../model/protocol/frame.ts";
import type { MessageShape } from "../../../../../model/protocol/network/messages.ts";
import { MEMBER_ROLE_LABELS, type MemberRole } from "../../../../store/controller/controllerStatusText.ts";
import { ENVELOPE_SIZE, envelopePaths } from "../../../drawing/figures/hintIcon.ts";
import { HOURGLASS_PATH } from "../../../drawing/figures/indexShapes.ts";
import { itemCellPaths } from "../../../drawing/figures/itemShapes.ts";
import { burstPath, MESSAGE_GLYPHS } from "../../../drawing/figures/messageShapes.ts";
import type { MarkLegendEntry } from "../../../drawing/vectors/markShapes.ts";
import { lazyPopup, PopupButton, type PopupProps } from "../../../shared/controls/PopupButton.tsx";
import { useServices } from "../../../shared/hooks/appContext.ts";
import { MemberMark } from "./MemberMark.tsx";
import "./legend.css";
import { isLeaderlessMark, LEADERLESS_MARK_LABELS, type LeaderlessMark, MARK_CELLS } from "./leaderlessLegend.ts";
import {
  buildLegendContent,
  type LegendContent,
  type LegendMark,
  recordVisibleShapes,
  type ShapeSighting,
} from "./legendContent.ts";

const [ENVELOPE_BODY, ENVELOPE_FLAP] = envelopePaths(ENVELOPE_SIZE.width, ENVELOPE_SIZE.height);

/** An icon with its centre at the origin, in the colour of `hue`. */
function Icon({
  radius,
  hue,
  children,
}: {
  readonly radius: number;
  readonly hue: number;
  readonly children: ReactNode;
}) {
  return (
    <svg viewBox={`${-radius} -11 ${2 * radius} 24`} width={2 * radius} height={24} data-hue={hue} aria-hidden="true">
      {children}
    </svg>
  );
}

function leaderlessIcon(mark: LeaderlessMark, hue: number): ReactNode {
  const cell = MARK_CELLS[mark];
  if (cell !== undefined) {
    const { body, part, sign, rule } = itemCellPaths({ isDeleted: false, isOverwritten: false, ...cell, hue }, 17, 20);
    return (
      <g className="stage-item" data-look={cell.state} transform="translate(-8.5 -10)">
        <path className="stage-item-body" d={body} />
        <path className="stage-item-part" d={part} />
        <path className="stage-item-sign" d={sign} />
        <path className="lost" strokeWidth={4} d={rule} />
      </g>
    );
  }
  if (mark === "differing") return <path className="stage-range" data-differs="" d="M-8-3H8V4H-8Z" />;
  return (
    <>
      <path className="stage-item-body" d={ENVELOPE_BODY} />
      <path className="stage-item-sign" d={ENVELOPE_FLAP} />
    </>
  );
}

function logCell(state: "committed" | "appended" | "covered" | "elsewhere", strikePath = ""): ReactNode {
  return (
    <g className="stage-cell" data-state={state}>
      <rect x={-7.5} y={-9} width={15} height={18} />
      <path className="stage-cell-strike" strokeWidth={2} d={strikePath} />
    </g>
  );
}

function explainMember(role: MemberRole) {
  return {
    name: MEMBER_ROLE_LABELS[role],
    symbol: <MemberMark member={role} x={-10} y={-10} width={20} height={20} />,
  };
}

/** A replica's box in miniature. `outline` describes its border. */
function miniatureBox(outline: SVGProps<SVGPathElement> & { readonly "data-paint"?: string }): ReactNode {
  return (
    <>
      <path data-paint="solid" d="M-9-7H9V-2H-9Z" />
      <path d="M-9.5-8H9.5V9H-9.5Z" {...outline} />
    </>
  );
}

const DASHED_BOX = <path className="faint" d="M-9.5-8H9.5V9H-9.5Z" strokeWidth={2} strokeDasharray="3 3" />;
const BAR_PATH = "M-10-4h20v8h-20Z";
function crossedCell(tone: "stage-at-risk" | "lost"): ReactNode {
  return (
    <>
      {logCell("committed", "M-4-5L4 5M4-5L-4 5")}
      <path className={tone} strokeWidth={4} d="M-8 11H8" />
    </>
  );
}

const PILE_PATH = "M-6-7H6V-4H-6ZM-6-1H6V2H-6ZM-6 5H6V8H-6Z";

/** Labels and icons for leader-based clusters. */
const MARKS: Readonly<
  Record<Exclude<LegendMark, LeaderlessMark>, { readonly name: string; readonly symbol: ReactNode }>
> = {
  leader: { name: "leader", symbol: miniatureBox({ className: "text-main", strokeWidth: 3 }) },
  candidate: { name: "candidate", symbol: miniatureBox({ "data-paint": "line", strokeDasharray: "4 2" }) },
  learner: { name: "learner (no vote)", symbol: DASHED_BOX },
  joining: { name: "learner", symbol: DASHED_BOX },
  leading: explainMember("leading"),
  successor: explainMember("successor"),
  voting: explainMember("voting"),
  away: explainMember("away"),
  inSync: {
    name: "in-sync set",
    symbol: <rect className="stage-index-mark" x={-10} y={-6} width={20} height={12} />,
  },
  committed: { name: "committed", symbol: logCell("committed") },
  appended: { name: "uncommitted", symbol: logCell("appended") },
  olderTerm: { name: "older term", symbol: logCell("committed") },
  covered: { name: "in a snapshot", symbol: logCell("covered") },
  lacking: { name: "missing", symbol: logCell("elsewhere") },
  commit: { name: "commit index", symbol: <path strokeWidth={4} d="M0-11V11" /> },
  applied: { name: "applied", symbol: <path className="filled" d="M0-5l6 9h-12Z" /> },
  waiting: { name: "queued", symbol: <path className="filled muted" d={PILE_PATH} /> },
  owed: { name: "waiting for a leader", symbol: <path className="muted" d={PILE_PATH} /> },
  dropped: { name: "dropped", symbol: <path strokeWidth={2} d={burstPath(0.5)} /> },
  atRisk: { name: "acknowledged, at risk", symbol: crossedCell("stage-at-risk") },
  doomed: { name: "acknowledged, but lost", symbol: crossedCell("lost") },
  members: {
    name: "membership change",
    symbol: (
      <g className="stage-cell" data-state="committed">
        <rect x={-8} y={-9} width={16} height={18} rx={16} />
      </g>
    ),
  },
  voters: {
    name: "responding voters",
    symbol: <path className="filled" d="M-10-3h6v6h-6zM-3-3h6v6h-6zM6-8h2v16h-2z" />,
  },
  folded: { name: "hidden entries", symbol: <path className="muted" d="M-1.5-9l3 4.5l-3 4.5l3 4.5l-3 4.5" /> },
  searchable: { name: "nothing left to index", symbol: <path className="stage-index-mark" d={BAR_PATH} /> },
  awaitingRefresh: {
    name: "next refresh",
    symbol: <path className="stage-index-mark" data-behind="" transform="scale(1.3)" d={HOURGLASS_PATH} />,
  },
  rebuilding: {
    name: "rebuilding the index",
    symbol: (
      <>
        <path className="stage-index-mark" data-behind="" d={BAR_PATH} />
        <path className="stage-index-hatching" d="M-10 4l8-8m-2 8l8-8m-2 8l8-8" />
      </>
    ),
  },
  traffic: { name: "messages per simulated second", symbol: <path className="faint" strokeWidth={6} d="M-10 0H10" /> },
};

/** Real time in milliseconds between two updates of the legend. */
const UPDATE_INTERVAL_MS = 500;

interface LegendProps {
  /** True while links show numbers instead of single messages. */
  readonly isTooFast: () => boolean;
  readonly listItemMarks: () => readonly MarkLegendEntry[];
  readonly isDetailed?: boolean;
  /** False if the boxes have no space for their logs. */
  readonly hasLogs: boolean;
}

const LOG_MARKS: readonly LegendMark[] = [
  "committed",
  "appended",
  "olderTerm",
  "covered",
  "lacking",
  "commit",
  "applied",
  "atRisk",
  "doomed",
  "members",
  "folded",
];

type FullContent = LegendContent & { readonly itemMarks: readonly MarkLegendEntry[] };

function countEntries({ itemMarks, shapes, marks }: FullContent): number {
  return itemMarks.length + shapes.length + marks.length;
}

/** The entries for the current frame. */
function useLegendContent({ isTooFast, listItemMarks, isDetailed = true, hasLogs }: LegendProps): FullContent {
  const { frames } = useServices();
  const [content, setContent] = useState<FullContent>({
    itemMarks: [],
    shapes: [],
    marks: [],
    hue: 1,
    omittedText: "",
  });
  useEffect(() => {
    let checkedAt = Number.NEGATIVE_INFINITY;
    const recentShapes = new Map<MessageShape, ShapeSighting>();
    let runId = 0;
    return frames.subscribe((frame: Frame) => {
      const now = performance.now();
      if (frame.runId !== runId) recentShapes.clear();
      runId = frame.runId;
      recordVisibleShapes(frame, recentShapes);
      if (frame.isPlaying && now - checkedAt < UPDATE_INTERVAL_MS) return;
      checkedAt = now;
      const all = buildLegendContent(frame, recentShapes, isTooFast(), isDetailed);
      const marks = all.marks.filter((mark) => hasLogs || !LOG_MARKS.includes(mark));
      const next = { ...all, marks, itemMarks: listItemMarks() };
      setContent((previous) => keepIfEqual(previous, next));
    });
  }, [frames, isTooFast, listItemMarks, isDetailed, hasLogs]);
  return content;
}

interface EntriesProps {
  readonly content: FullContent;
  readonly shownCount?: number;
  /** True in the one-line legend, which starts with roles and logs and omits entry numbers. */
  readonly isBrief?: boolean;
}

/** The entries of the legend as items of a list, the most important first. Only the first `shownCount` are visible. */
function Entries({ content, shownCount = Number.POSITIVE_INFINITY, isBrief = false }: EntriesProps) {
  const itemMarks = content.itemMarks.map(({ name, shapes }) => {
    const paths = shapes.map(({ d, fill = "none", stroke = "none", strokeWidth }) => (
      <path key={stroke} d={d} style={{ fill, stroke, strokeWidth }} />
    ));
    return {
      key: name,
      icon: (
        <Icon radius={11} hue={0}>
          {paths}
        </Icon>
      ),
      name,
    };
  });
  const shapes = content.shapes.map(({ shape, hue }) => ({
    key: `shape ${shape}`,
    icon: <MessageIcon shape={shape} hue={hue} />,
    name: MESSAGE_GLYPHS[shape].name,
  }));
  const marks = content.marks.map((mark) => {
    const { name, symbol } = isLeaderlessMark(mark)
      ? { name: LEADERLESS_MARK_LABELS[mark], symbol: leaderlessIcon(mark, content.hue) }
      : MARKS[mark];
    const icon = (
      <Icon radius={11} hue={content.cellHues?.[mark] ?? content.hue}>
        {symbol}
      </Icon>
    );
    return {
      key: mark,
      icon,
      name: mark === "folded" && !isBrief ? `hidden: ${content.omittedText}` : (content.names?.[mark] ?? name),
    };
  });
  // Message shapes normally come first. In a leaderless cluster, the item cells need explaining more.
  const entries = isBrief || content.marks.some(isLeaderlessMark) ? [...marks, ...shapes] : [...shapes, ...marks];
  return [...itemMarks, ...entries].map(({ key, icon, name }, index) => (
    <li key={key} className="nowrap" data-away={index < shownCount ? undefined : ""}>
      {icon}
      {name}
    </li>
  ));
}

/** Measures how many trailing entries overflow the list. */
function useOverflowCount(list: RefObject<HTMLElement | null>, content: FullContent): number {
  const [overflowCount, setOverflowCount] = useState(0);
  useLayoutEffect(() => {
    const { current: element } = list;
    if (element === null) return undefined;
    const measure = () => {
      const bounds = element.getBoundingClientRect();
      const boxes = [...element.children].map((entry) => entry.getBoundingClientRect());
      const first = boxes.findIndex(({ right, bottom }) => right > bounds.right + 1 || bottom > bounds.bottom + 1);
      setOverflowCount(first < 0 ? 0 : countEntries(content) - first);
    };
    measure();
    const sizes = new ResizeObserver(measure);
    for (const target of [element, ...element.children]) sizes.observe(target);
    return () => sizes.disconnect();
  }, [list, content]);
  return overflowCount;
}

const LegendPopup = lazyPopup("The full legend", () => import("./LegendPopup.tsx"));

/** Passes the entries to the popup, because `PopupButton` forwards no extra props. */
const LegendContext = createContext<ReactNode>(null);

function FullLegend(props: PopupProps) {
  return <LegendPopup {...props} entries={useContext(LegendContext)} />;
}

/** The button shows how many entries do not fit, and opens the full legend. */
export function Legend(props: LegendProps) {
  const content = useLegendContent(props);
  const list = useRef<HTMLUListElement>(null);
  const overflowCount = useOverflowCount(list, content);
  const name = overflowCount > 0 ? `+${overflowCount}: full legend` : "Full legend";
  return (
    <div className="stage-legend small muted">
      <LegendContext value={<Entries content={content} />}>
        <PopupButton className="flex-none" kind="icon" name={name} popupKind="dialog" popup={FullLegend}>
          {overflowCount > 0 ? `+${overflowCount}` : <List size={16} aria-hidden="true" />}
        </PopupButton>
      </LegendContext>
      <ul className="stage-entries" aria-label="Legend" ref={list}>
        <Entries content={content} shownCount={countEntries(content) - overflowCount} />
      </ul>
    </div>
  );
}

/** The one-line legend of a presentation. It drops the entries that do not fit, least important first. */
export function PresenterLegend(props: LegendProps) {
  const content = useLegendContent(props);
  const list = useRef<HTMLUListElement>(null);
  const overflowCount = useOverflowCount(list, content);
  return (
    <ul className="stage-entries stage-legend-line muted" aria-label="Legend" ref={list}>
      <Entries content={content} shownCount={countEntries(content) - overflowCount} isBrief />
    </ul>
  );
}

function MessageIcon({ shape, hue }: { readonly shape: MessageShape; readonly hue: number }) {
  const { radius, isNeutral, parts, letter } = MESSAGE_GLYPHS[shape];
  return (
    <Icon radius={Math.max(11, radius + 2)} hue={isNeutral ? 0 : hue}>
      {parts.map((part) => (
        <path key={part.d} d={part.d} data-paint={part.paint} />
      ))}
      <text className="small bold centred" y={1}>
        {letter}
      </text>
    </Icon>
  );
}
