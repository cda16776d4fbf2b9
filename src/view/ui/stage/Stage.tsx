/**
 * The stage. React renders its containers, the menus, the tag of a partition and the legend. Other functions draw the
 * figures in each frame, without React.
 */
import { putNumbersBack } from "../../page/ownRun.ts";
import "./stage.css";
import "./figures.css";
import "./nodes.css";
import "./peers.css";
import "./tags.css";
import { useCallback, useEffect, useRef, useState } from "react";
import { attempt } from "../../page/attempt.ts";
import { hasWindows, isShopWindowOpen, openShopWindow } from "../../page/customer.ts";
import { asksForReplica, isAsking, playOf, whyHeld, whyNotCompared } from "../../store/course.ts";
import { votersAmong } from "../../store/roster.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { useServices, useView } from "../appContext.ts";
import type { FigureTarget } from "../behaviours/figureKeys.ts";
import { part } from "../controls/part.tsx";
import { isFramed } from "../framed.ts";
import { focusGuide } from "../keptFocus.ts";
import { Legend } from "./Legend.tsx";
import { PartitionTag } from "./PartitionTag.tsx";
import { useStageFigure } from "./useStageFigure.ts";

/**
 * The menu of a figure. It is loaded with the first click, because the code for menus would be a fifth of the page's
 * first load.
 */
const FigureMenu = part("The menu of this figure", () => import("./FigureMenu.tsx"), {
  closes: ({ isOpen, onClose }) => (isOpen ? onClose : undefined),
});

const CoursePins = part("The marks of the lesson", () => import("../course/CoursePins.tsx"));

const AnswerArrow = part("The arrow to the window", () => import("../customer/AnswerArrow.tsx"), { isQuiet: true });
const ConflictTag = part("The mark of two texts", () => import("./ConflictTag.tsx"));

/**
 * True when clicking a client opens its shop window. During a lesson, or when another site embeds the page, it opens a
 * menu instead.
 */
function opensWindows(state: ViewState): boolean {
  return hasWindows(state) && playOf(state) === undefined && !isFramed();
}

/** The stage with the cluster, its legend and its menus. */
export function Stage() {
  const services = useServices();
  const { store, session } = services;
  const [target, setTarget] = useState<FigureTarget>();
  const [isOpen, setOpen] = useState(false);
  /** True while the run is paused only because a person is choosing an action for a message. */
  const goesOn = useRef(false);
  const replicaCount = useView((state) => votersAmong(state.replicas).length);
  const isCourse = useView((state) => playOf(state) !== undefined);
  const showsAll = useView((state) => state.showsAll);
  const isWatched = useView(isShopWindowOpen);
  // The mark of a conflict is hidden while a question is open.
  const hasConflict = useView((state) => state.conflict !== undefined && whyNotCompared(state) === undefined);
  const open = useCallback(
    (figure: FigureTarget) => {
      const state = store.getState();
      const { selection, element } = figure;
      // When a question asks for a replica, clicking one on the stage is the answer.
      if (selection.kind === "replica" && asksForReplica(state)) {
        // The next Enter then continues the lesson, and does not open the menu of this replica.
        element.blur();
        focusGuide();
        void attempt(services, async () =>
          (await import("../course/playing.ts")).giveAnswer(services, selection.replicaId),
        );
        return;
      }
      // The actions in other menus would change the run about which the lesson asks.
      const held = isAsking(state) ? whyHeld(state) : undefined;
      if (held !== undefined) return state.notify(held);
      // A client opens its shop window if there is room for it. When all panels are shown, it opens a menu.
      if (selection.kind === "client" && opensWindows(state)) {
        void openShopWindow(services, selection.clientId, element.getBoundingClientRect());
        return;
      }
      // A menu acts on the open run, which has none of the messages of another one.
      putNumbersBack(services);
      if (selection.kind === "message" && state.preview !== undefined) return;
      // The run is paused while a person chooses an action for a message, because the message would arrive otherwise.
      if (selection.kind === "message" && state.playing) {
        goesOn.current = true;
        void session.pause();
      }
      state.select(selection);
      setTarget(figure);
      setOpen(true);
    },
    [services, store, session],
  );
  const close = useCallback(() => {
    setOpen(false);
    const { selection, select } = store.getState();
    if (selection?.kind === "message") select(undefined);
    if (goesOn.current) void session.play();
    goesOn.current = false;
  }, [store, session]);
  useEffect(() => {
    target?.element.setAttribute("aria-expanded", String(isOpen));
    return () => target?.element.setAttribute("aria-expanded", "false");
  }, [target, isOpen]);
  const { refs, layout, tooQuick } = useStageFigure(open);
  return (
    <>
      <section className="stage" aria-label="Stage" ref={refs.field}>
        <div className="stage-window">
          <div className="stage-plane" ref={refs.plane}>
            <div
              className="stage-figure unringed"
              ref={refs.surface}
              role="group"
              tabIndex={-1}
              aria-label={`Cluster of ${replicaCount} servers`}
            />
            <canvas className="stage-flights" ref={refs.canvas} />
            <PartitionTag layout={layout} />
            {hasConflict && !isWatched && layout !== undefined ? <ConflictTag layout={layout} /> : null}
            {isCourse && layout !== undefined ? <CoursePins layout={layout} /> : null}
            {isWatched && layout !== undefined ? <AnswerArrow layout={layout} /> : null}
          </div>
        </div>
        {target === undefined ? null : <FigureMenu target={target} isOpen={isOpen} onClose={close} />}
      </section>
      {showsAll ? <Legend tooQuick={tooQuick} /> : null}
    </>
  );
}
