/** A lesson's message diagram: only the write, election or decision that the text mentions, drawn to scale. */
import { type ReactNode, useEffect, useState } from "react";
import type { Micros } from "../../../../base/units.ts";
import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import { extractMessageSequence, type MessageSequence } from "../../../narration/messageDiagram/messageSequence.ts";
import { selectMessageDiagramSpan } from "../../../store/lessons/lessonProgress.ts";
import { MAX_SEQUENCE_EVENTS } from "../../../store/lessons/whatIfState.ts";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { useReportViewReady } from "../../shared/hooks/useViewReady.ts";
import { SequenceFigure } from "./SequenceFigure.tsx";
import "./messageDiagram.css";

/** Replaces the stage. During a what-if preview, the old diagram stays until the next is ready. */
export default function MessageDiagram(): ReactNode {
  const services = useServices();
  const from = useViewState((state) => selectMessageDiagramSpan(state)?.from);
  const to = useViewState((state) => selectMessageDiagramSpan(state)?.to);
  const preview = useViewState((state) => state.preview);
  const cluster = useViewState(({ config }) => config?.cluster);
  const hasWhatIf = useViewState(({ whatIf }) => whatIf !== undefined);
  const [result, setResult] = useState<{ readonly to: Micros; readonly sequence: MessageSequence | undefined }>();
  useEffect(() => {
    if (from === undefined || to === undefined) return undefined;
    let isMounted = true;
    const span = { from, to, limit: MAX_SEQUENCE_EVENTS };
    const endAt = preview === undefined ? undefined : to;
    void notifyOnError(services, () => services.session.query("chronicle", span)).then(
      (part) => isMounted && setResult({ to, sequence: part && extractMessageSequence(part, endAt) }),
    );
    return () => {
      isMounted = false;
    };
  }, [services, from, to, preview]);
  const isReady = result !== undefined && (result.to === to || hasWhatIf);
  useReportViewReady(isReady);
  if (!isReady || cluster === undefined) return null;
  return (
    <section className="message-diagram stack" aria-label="Messages over time">
      {result.sequence === undefined ? (
        <p className="place-centre stack muted">There has been no write or failover since the last scene.</p>
      ) : (
        <SequenceFigure sequence={result.sequence} cluster={cluster} />
      )}
    </section>
  );
}
