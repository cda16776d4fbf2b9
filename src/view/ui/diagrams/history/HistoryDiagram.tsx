/** The history of one product, in a lesson or in the free run. It shows what linearizability means. */

import { useCallback, useEffect, useState } from "react";
import type { Item } from "../../../../model/protocol/item.ts";
import type { ClusterSession } from "../../../../model/protocol/session.ts";
import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import { getCurrentScene, isExploringLesson, selectLessonProgress } from "../../../store/lessonProgress.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { DiagramFrame } from "../../controls/DiagramFrame.tsx";
import { useServices, useView } from "../../hooks/appContext.ts";
import { useRunQuery } from "../../hooks/useRunQuery.ts";
import { useUnsupportedReason } from "../../hooks/useUnsupportedReason.ts";
import { HistoryControls } from "./HistoryControls.tsx";
import { HistoryExercise } from "./HistoryExercise.tsx";
import { hidesDots, PlainHistory } from "./PlainHistory.tsx";
import "./history.css";

const NAME = "History of a product";

function Message({ text }: { readonly text: string }) {
  return (
    <DiagramFrame name={NAME} title={NAME}>
      <p role="status">{text}</p>
    </DiagramFrame>
  );
}

/** `items` are the products to choose from. Without them, the diagram has no controls that change the run. */
function ProductHistory({ id, items }: { readonly id: string; readonly items?: readonly Item[] }) {
  const { answer, problem } = useRunQuery(
    useCallback((session: ClusterSession) => session.ask("itemHistory", id), [id]),
  );
  // The lesson has already shown the instructions, and its panel leaves little space for the controls.
  const isSandbox = useView(isExploringLesson);
  const isPlain = useView(hidesDots);
  const Chart = isPlain ? PlainHistory : HistoryExercise;
  const history = answer?.id === id ? answer : undefined;
  return (
    <DiagramFrame name={NAME} title={history?.values.find((value) => value !== undefined)?.name ?? NAME}>
      {isSandbox ? null : (
        <p className="history-help quiet">
          A bar lasts from request to reply.{isPlain ? "" : " Drag its dot to when it took effect."}
        </p>
      )}
      {history === undefined ? (
        <p className="rows centre grow quiet" role="status">
          {problem ?? "Replaying the run…"}
        </p>
      ) : (
        <Chart history={history} />
      )}
      {items === undefined ? null : <HistoryControls id={id} items={items} history={history} />}
    </DiagramFrame>
  );
}

/** The item of the current scene, or else of the next scene with a history, or else of the last one. */
function selectLessonItem(state: ViewState): string | undefined {
  const lesson = selectLessonProgress(state) ?? state.lesson?.within?.left;
  const items = lesson?.chapter.scenes.map(({ picture, item }) => (picture === "history" ? item : undefined)) ?? [];
  return items.slice(lesson?.at).find(Boolean) ?? items.findLast(Boolean);
}

function FreeHistory() {
  const services = useServices();
  const chosen = useView((state) => state.historyItem ?? selectLessonItem(state));
  const [items, setItems] = useState<readonly Item[]>();
  useEffect(() => {
    void notifyOnError(services, () => services.session.ask("items")).then(setItems);
  }, [services]);
  if (items === undefined) return <Message text="Loading the products…" />;
  const id = chosen ?? items[0]?.id;
  return id === undefined ? (
    <Message text="The cluster holds no products." />
  ) : (
    <ProductHistory id={id} items={items} />
  );
}

export default function HistoryDiagram() {
  const unavailable = useUnsupportedReason("history");
  const dataset = useView(({ config }) => JSON.stringify(config?.workload.dataset));
  const sceneItem = useView((state) => {
    const lesson = selectLessonProgress(state);
    const scene = lesson && getCurrentScene(lesson);
    return scene?.picture === "history" ? scene.item : undefined;
  });
  if (unavailable !== undefined) return <Message text={unavailable} />;
  return sceneItem === undefined ? <FreeHistory key={dataset} /> : <ProductHistory id={sceneItem} />;
}
