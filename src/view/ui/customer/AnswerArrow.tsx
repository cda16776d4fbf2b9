import { nameOf } from "../../../base/ids.ts";
import { answerWay } from "../../layout/answerWay.ts";
import type { StageLayout } from "../../layout/stageLayout.ts";
import { useMedia } from "../useMedia.ts";
import { WINDOWS } from "../windows.ts";
import { useCustomer } from "./useCustomer.ts";

/** The arrow from the replica that answered a search to the window of the shop. The story beside it says the same. */
export default function AnswerArrow({ layout }: { readonly layout: StageLayout }) {
  const customer = useCustomer();
  const server = customer?.server;
  const isBeside = useMedia(WINDOWS["--low-not-phone"]);
  if (server === undefined) return null;
  const way = answerWay(layout, server, isBeside);
  if (way === undefined) return null;
  const { width, height } = layout.size;
  return (
    <svg className="answer-arrow cover wide tall" viewBox={`0 0 ${width} ${height}`} aria-hidden="true">
      <path d={way.line} />
      <path d={way.head} />
      {way.label === undefined ? null : (
        <text x={way.label.x} y={way.label.y} textAnchor={way.label.anchor}>
          {nameOf(server)} {customer?.isInstead === true ? "would answer" : "answered"}
        </text>
      )}
    </svg>
  );
}
