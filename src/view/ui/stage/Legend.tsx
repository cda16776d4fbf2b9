/** The legend of the stage. It explains only shapes that are visible now or were visible a moment ago. */
import { List } from "lucide-react";
import {
  createContext,
  type ReactNode,
  type RefObject,
  useContext,
  useEffect,
  useLayoutEffect,
  useRef,
  useState,
} from "react";
import { keepIfEqual } from "../../../base/equality.ts";
import type { Frame } from "../../../model/protocol/frame.ts";
import type { MessageShape } from "../../../model/protocol/messages.ts";
import { useServices } from "../appContext.ts";
import { PopupButton, type PopupProps, popup } from "../controls/PopupButton.tsx";
import { ENVELOPE_SIZE, envelopePaths } from "../draw/envelope.ts";
import { cellPaths } from "../draw/itemShapes.ts";
import { burstPath, SHAPES } from "../draw/messageShapes.ts";
import "./legend.css";
import { type LegendMark, type LegendUse, legendEntriesOf, noteShapes, type SeenShape } from "./legendUse.ts";
import { isPeerMark, MARK_CELLS, PEER_MARK_NAMES, type PeerMark } from "./peerMarks.ts";

const [BODY, FLAP] = envelopePaths(ENVELOPE_SIZE.width, ENVELOPE_SIZE.height);

/** An icon with its centre at the origin, in the colour of `hue`. */
function Icon({ half, hue, children }: { readonly half: number; readonly hue: number; readonly children: ReactNode }) {
  return (
    <svg viewBox={`${-half} -11 ${2 * half} 24`} width={2 * half} height={24} data-hue={hue} aria-hidden="true">
      {children}
    </svg>
  );
}

/** The sign of a mark that only clusters without a leader have. */
function peerSign(mark: PeerMark, hue: number): ReactNode {
  const cell = MARK_CELLS[mark];
  if (cell !== undefined) {
    const { body, part, sign, rule } = cellPaths({ isDeleted: false, isOverwritten: false, ...cell, hue }, 17, 20);
    return (
      <g className="stage-item" data-look={cell.look} transform="translate(-8.5 -10)">
        <path className="stage-item-body" d={body} />
        <path className="stage-item-part" d={part} />
        <path className="stage-item-sign" d={sign} />
        <path className="lost" strokeWidth={4} d={rule} />
      </g>
    );
  }
  if (mark === "differing")
    return <path className="stage-range" data-differs="" d="M-8 0A16 16 0 0 1 8 0L5 8A9 9 0 0 0-5 8Z" />;
  return (
    <>
      <path className="stage-item-body" d={BODY} />
      <path className="stage-item-sign" d={FLAP} />
    </>
  );
}

/** A cell of a log. */
function logCell(state: "committed" | "appended" | "covered" | "elsewhere", strike = ""): ReactNode {
  return (
    <g className="stage-cell" data-state={state}>
      <rect x={-7.5} y={-9} width={15} height={18} />
      <path className="stage-cell-strike" strokeWidth={2} d={strike} />
    </g>
  );
}

const BOX = "M-4.5-4.5h9v9h-9Z";

/** Names and signs of the marks that clusters with a leader have. */
const MARKS: Readonly<Record<Exclude<LegendMark, PeerMark>, { readonly name: string; readonly sign: ReactNode }>> = {
  committed: { name: "committed", sign: logCell("committed") },
  appended: { name: "not committed", sign: logCell("appended") },
  covered: { name: "in its snapshot", sign: logCell("covered") },
  lacking: { name: "only others have it", sign: logCell("elsewhere") },
  commit: { name: "commit", sign: <path strokeWidth={4} d="M0-11V11" /> },
  applied: { name: "applied", sign: <path className="filled" d="M0-5l6 9h-12Z" /> },
  waiting: { name: "waiting", sign: <path className="filled quiet" d={BOX} /> },
  owed: { name: "owed by a dead leader", sign: <path className="quiet" d={BOX} /> },
  dropped: { name: "dropped", sign: <path strokeWidth={2} d={burstPath(0.5)} /> },
  doomed: {
    name: "acknowledged, to be rolled back",
    sign: (
      <>
        {logCell("committed", "M-4-5L4 5M4-5L-4 5")}
        <path className="lost" strokeWidth={4} d="M-8 11H8" />
      </>
    ),
  },
  members: {
    name: "change of members",
    sign: (
      <g className="stage-cell" data-state="committed">
        <rect x={-8} y={-9} width={16} height={18} rx={16} />
      </g>
    ),
  },
  voters: {
    name: "voters that answer, and the majority",
    sign: <path className="filled" d="M-10-3h6v6h-6zM-3-3h6v6h-6zM6-8h2v16h-2z" />,
  },
  folded: { name: "left out", sign: <path className="quiet" d="M-1.5-9l3 4.5l-3 4.5l3 4.5l-3 4.5" /> },
  traffic: { name: "messages a virtual second", sign: <path className="faint" strokeWidth={6} d="M-10 0H10" /> },
};

/** Real time in milliseconds between two updates of the legend. */
const INTERVAL = 500;

/** The entries for the present frame. `tooQuick` is true while links show numbers instead of single messages. */
function useLegendUse(tooQuick: () => boolean): LegendUse {
  const { frames } = useServices();
  const [use, setUse] = useState<LegendUse>({ shapes: [], marks: [], hue: 1, leftOut: "" });
  useEffect(() => {
    let lookedAt = Number.NEGATIVE_INFINITY;
    const seen = new Map<MessageShape, SeenShape>();
    let runId = 0;
    return frames.subscribe((frame: Frame) => {
      const now = performance.now();
      if (frame.runId !== runId) seen.clear();
      runId = frame.runId;
      noteShapes(frame, seen);
      if (frame.playing && now - lookedAt < INTERVAL) return;
      lookedAt = now;
      const next = legendEntriesOf(frame, seen, tooQuick());
      setUse((before) => keepIfEqual(before, next));
    });
  }, [frames, tooQuick]);
  return use;
}

/** The entries of the legend as items of a list, the most important first. Only the first `shown` are visible. */
function Entries({ use, shown = Number.POSITIVE_INFINITY }: { readonly use: LegendUse; readonly shown?: number }) {
  const shapes = use.shapes.map(({ shape, hue }) => ({
    key: `shape ${shape}`,
    icon: <MessageIcon shape={shape} hue={hue} />,
    name: SHAPES[shape].name,
  }));
  const marks = use.marks.map((mark) => {
    const { name, sign } = isPeerMark(mark)
      ? { name: PEER_MARK_NAMES[mark], sign: peerSign(mark, use.hue) }
      : MARKS[mark];
    const icon = (
      <Icon half={11} hue={use.cellHues?.[mark] ?? use.hue}>
        {sign}
      </Icon>
    );
    return { key: mark, icon, name: mark === "folded" ? `left out: ${use.leftOut}` : name };
  });
  // Shapes are often new. But without a leader, the rows of items need more explanation than they do.
  const entries = use.marks.some(isPeerMark) ? [...marks, ...shapes] : [...shapes, ...marks];
  return entries.map(({ key, icon, name }, at) => (
    <li key={key} className="unbroken" data-away={at < shown ? undefined : ""}>
      {icon}
      {name}
    </li>
  ));
}

/** The number of entries at the end of `list` that reach beyond it, as the browser has laid them out. */
function useLeftOver(list: RefObject<HTMLElement | null>, use: LegendUse): number {
  const [leftOver, setLeftOver] = useState(0);
  useLayoutEffect(() => {
    const { current: element } = list;
    if (element === null) return undefined;
    const measure = () => {
      const room = element.getBoundingClientRect();
      const boxes = [...element.children].map((entry) => entry.getBoundingClientRect());
      const first = boxes.findIndex(({ right, bottom }) => right > room.right + 1 || bottom > room.bottom + 1);
      setLeftOver(first < 0 ? 0 : use.shapes.length + use.marks.length - first);
    };
    measure();
    const sizes = new ResizeObserver(measure);
    for (const one of [element, ...element.children]) sizes.observe(one);
    return () => sizes.disconnect();
  }, [list, use]);
  return leftOver;
}

const LegendPopup = popup("The whole legend", () => import("./LegendPopup.tsx"));

/** The entries for the popup, to which its button gives only its own state. */
const LegendContext = createContext<ReactNode>(null);

function WholeLegend(props: PopupProps) {
  return <LegendPopup {...props} entries={useContext(LegendContext)} />;
}

/** The legend at the bottom of the stage. Its button counts the entries that have no room, and shows all. */
export function Legend({ tooQuick }: { readonly tooQuick: () => boolean }) {
  const use = useLegendUse(tooQuick);
  const list = useRef<HTMLUListElement>(null);
  const leftOver = useLeftOver(list, use);
  const name = leftOver > 0 ? `+${leftOver}: whole legend` : "Whole legend";
  return (
    <div className="stage-legend small quiet">
      <LegendContext value={<Entries use={use} />}>
        <PopupButton className="fixed" kind="icon" name={name} opens="dialog" popup={WholeLegend}>
          {leftOver > 0 ? `+${leftOver}` : <List size={16} aria-hidden="true" />}
        </PopupButton>
      </LegendContext>
      <ul className="stage-entries" aria-label="Legend" ref={list}>
        <Entries use={use} shown={use.shapes.length + use.marks.length - leftOver} />
      </ul>
    </div>
  );
}

function MessageIcon({ shape, hue }: { readonly shape: MessageShape; readonly hue: number }) {
  const { half, neutral, parts, letter } = SHAPES[shape];
  return (
    <Icon half={Math.max(11, half + 2)} hue={neutral ? 0 : hue}>
      {parts.map((part) => (
        <path key={part.d} d={part.d} data-paint={part.paint} />
      ))}
      <text className="small bold centred" y={1}>
        {letter}
      </text>
    </Icon>
  );
}
