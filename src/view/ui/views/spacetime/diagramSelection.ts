/** What a click on a row or an arrow of the message diagram selects, and where it leads. */
import type { Micros } from "../../../../base/units.ts";
import type { EventId } from "../../../../model/protocol/events/chronicle.ts";
import { openInspector } from "../../../controllers/inspection/inspector.ts";
import { seekTo } from "../../../controllers/timeline/seek.ts";
import type { DiagramArrow, DiagramContent, DiagramStep } from "../../../layout/messageDiagram/diagramContent.ts";
import type { DiagramSelection } from "../../../store/openViews.ts";
import { getShownShard } from "../../../store/shards/shardSelection.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";

export function findStep(content: DiagramContent | undefined, selection: DiagramSelection): DiagramStep | undefined {
  return content?.steps.find(({ id }) => selection.kind === "event" && id === selection.event);
}

export function findArrow(content: DiagramContent | undefined, selection: DiagramSelection): DiagramArrow | undefined {
  return content?.arrows.find(({ id }) => selection.kind === "message" && id === selection.flight);
}

export function isDrawn(content: DiagramContent | undefined, selection: DiagramSelection): boolean {
  return (findStep(content, selection) ?? findArrow(content, selection)) !== undefined;
}

/** A lost message is explained by its loss. One in flight is explained by its sending, which tells nothing of its future. */
export function buildQuestion(selection: DiagramSelection, content: DiagramContent | undefined): DiagramSelection {
  const arrow = findArrow(content, selection);
  if (arrow?.fate === "lost") return { ...selection, at: arrow.end.at };
  const event = arrow?.fate === "inFlight" ? content?.steps[arrow.start.step ?? -1]?.id : undefined;
  return event === undefined ? selection : { kind: "event", at: selection.at, event };
}

/** Moves the playhead to the moment right after an event or a command, or else to a time. */
export function goTo(services: AppServices, at: Micros, id: EventId | undefined): void {
  const shard = getShownShard(services.store.getState());
  void seekTo(services, id === undefined ? at : id > 0 ? { shard, event: id } : { shard, at, sequence: -id });
}

export function chooseStep(services: AppServices, { id, at }: DiagramStep): void {
  services.store.getState().selectInSpacetime(id === undefined ? undefined : { kind: "event", at, event: id });
  goTo(services, at, id);
}

export function chooseArrow(services: AppServices, { id, from, to, start }: DiagramArrow): void {
  services.store.getState().selectInSpacetime({ kind: "message", at: start.at, flight: id });
  openInspector(services, { kind: "message", messageId: id, from, to, sentAt: start.at });
}
