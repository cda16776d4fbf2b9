/** The history of one product, in a lesson or in the free run. It shows what linearizability means. */

import { useCallback } from "react";
import { canTakeEffect } from "../../../../model/protocol/guarantees/itemHistory.ts";
import type { SessionReader } from "../../../../model/protocol/session.ts";
import { getCurrentScene, isExploringLesson, selectLessonProgress } from "../../../store/lessons/lessonProgress.ts";
import { useAction } from "../../shared/controls/ActionButton.tsx";
import { useViewState } from "../../shared/hooks/appContext.ts";
import { useRunQuery } from "../../shared/hooks/useRunQuery.ts";
import { useUnsupportedReason } from "../../shared/hooks/useUnsupportedReason.ts";
import { DiagramFrame } from "../parts/diagramFrame/DiagramFrame.tsx";
import { HistoryExercise } from "./HistoryExercise.tsx";
import { HistoryFooter } from "./HistoryFooter.tsx";
import { hidesDots, PlainHistory } from "./PlainHistory.tsx";
import { PriceDetail } from "./PriceDetail.tsx";
import { useHistoryItem } from "./useHistoryItem.ts";
import "./history.css";

function Message({ text }: { readonly text: string }) {
  const { name } = useAction("view-history");
  return (
    <DiagramFrame name={name} title={name}>
      <p role="status">{text}</p>
    </DiagramFrame>
  );
}

function ProductHistory({ id, isFree }: { readonly id: string; readonly isFree?: boolean }) {
  const { answer: history, problem } = useRunQuery(
    useCallback((session: SessionReader) => session.query("itemHistory", id), [id]),
  );
  const { answer: copies = [] } = useRunQuery(
    useCallback((session: SessionReader) => session.query("itemCopies", id), [id]),
  );
  // The lesson has already shown the instructions, and its panel leaves little space for the controls.
  const isSandbox = useViewState(isExploringLesson);
  const { name } = useAction("view-history");
  const areDotsHidden = useViewState(hidesDots);
  const Chart = areDotsHidden ? PlainHistory : HistoryExercise;
  const operations = history?.operations ?? [];
  const hasDots = !areDotsHidden && operations.some(canTakeEffect);
  const help = (
    <p className="history-help muted">
      A bar spans request to reply.{hasDots ? " Drag its dot to when it took effect." : ""}
    </p>
  );
  return (
    <DiagramFrame
      name={name}
      title={history?.values.find((value) => value !== undefined)?.name ?? name}
      note={isSandbox || operations.length === 0 ? null : help}
      detail={(replica) => (
        <PriceDetail copy={copies.find(({ replicaId }) => replicaId === replica)} history={history} />
      )}
    >
      {history === undefined ? (
        <p className="stack place-centre grow muted" role="status">
          {problem ?? "Replaying the run…"}
        </p>
      ) : (
        <Chart history={history} />
      )}
      {isFree ? <HistoryFooter id={id} /> : null}
    </DiagramFrame>
  );
}

function FreeHistory() {
  const { id, isLoading, problem } = useHistoryItem();
  if (isLoading) return <Message text={problem ?? "Loading the items…"} />;
  return id === undefined ? <Message text="The cluster holds no items." /> : <ProductHistory id={id} isFree />;
}

export default function HistoryDiagram() {
  const unavailable = useUnsupportedReason("history");
  const dataset = useViewState(({ config }) => JSON.stringify(config?.workload.dataset));
  const sceneItem = useViewState((state) => {
    const scenario = selectLessonProgress(state);
    const scene = scenario && getCurrentScene(scenario);
    return scene?.picture === "history" ? scene.item : undefined;
  });
  if (unavailable !== undefined) return <Message text={unavailable} />;
  return sceneItem === undefined ? <FreeHistory key={dataset} /> : <ProductHistory id={sceneItem} />;
}
