/** The writes behind the counters of lost, at-risk and unsuccessful writes, as of the playhead. */

import { useShallow } from "zustand/react/shallow";
import { shardName } from "../../../../model/protocol/shards/shards.ts";
import { describeFailedQueries, describeFailedWrites } from "../../../narration/requests/counterText.ts";
import { selectDrillResult } from "../../../store/drillResult.ts";
import type { WriteListName } from "../../../store/layout/dialogs.ts";
import { hasOpenQuestion } from "../../../store/lessons/lessonProgress.ts";
import { isShardOverview } from "../../../store/shards/shardSelection.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { selectLossFigures } from "../../../store/writes/lostWrites.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { DialogFrame } from "../../shared/controls/DialogFrame.tsx";
import { FieldError } from "../../shared/controls/Field.tsx";
import { SegmentedControl } from "../../shared/controls/SegmentedControl.tsx";
import { useViewState } from "../../shared/hooks/appContext.ts";
import { useDiagramLag } from "../../shared/hooks/diagramLag.ts";
import { countListedWrites } from "./listCounts.ts";
import { usePausedRun } from "./usePausedRun.ts";
import { useWriteList } from "./useWriteList.ts";
import { FailedWriteRow, LostWriteRow } from "./WriteRow.tsx";
import { describeCommonestCause, describeLosses, describeUnlisted } from "./writeListText.ts";

function selectOpenShard(state: ViewState): number | undefined {
  return isShardOverview(state) ? undefined : state.sharded?.selectedShard;
}

function summarizeList(state: ViewState, list: WriteListName): string {
  if (hasOpenQuestion(state)) return "The list appears once you have answered the question.";
  if (list === "lost") return describeLosses(selectLossFigures(state));
  return [describeFailedWrites(state) ?? "No write has been unsuccessful so far.", describeFailedQueries(state) ?? []]
    .flat()
    .join(" ");
}

function Writes({ list, onLeave }: { readonly list: WriteListName; readonly onLeave: () => void }) {
  const shard = useViewState(selectOpenShard);
  const omittedClients = useViewState((state) => selectDrillResult(state)?.isolatedClients);
  const total = useViewState((state) => countListedWrites(state)[list]);
  const { answer, problem, reachedAt } = useWriteList({ shard, omittedClients });
  const now = useViewState((state) => state.virtualNow);
  const isOutdated = useDiagramLag() !== "none";
  if (problem !== undefined) return <FieldError>{problem}</FieldError>;
  if (answer === undefined || isOutdated)
    return (
      <p>
        <span role="status">Replaying the run to find the writes…</span>{" "}
        {reachedAt === undefined ? null : `${Math.floor((100 * reachedAt) / now)}%`}
      </p>
    );
  const unlistedText = describeUnlisted(total, answer[list].length);
  const cause = list === "failed" ? describeCommonestCause(answer.failed) : undefined;
  return (
    <>
      {cause === undefined ? null : <p>{cause}</p>}
      {answer[list].length === 0 ? null : (
        <ol className="overflow-auto dialog-rows stack gap-0" aria-label="Writes, newest first">
          {list === "lost"
            ? answer.lost.map((write) => (
                <LostWriteRow key={`${write.shard} ${write.ended.sequence}`} write={write} onLeave={onLeave} />
              ))
            : answer.failed.map((write) => (
                <FailedWriteRow key={`${write.shard} ${write.ended.sequence}`} write={write} onLeave={onLeave} />
              ))}
        </ol>
      )}
      {unlistedText === undefined ? null : <p className="note">{unlistedText}</p>}
    </>
  );
}

export function WriteListDialog({ list }: { readonly list: WriteListName }) {
  const openDialog = useViewState((state) => state.openDialog);
  const leave = usePausedRun();
  const shard = useViewState(selectOpenShard);
  const isWithheld = useViewState(hasOpenQuestion);
  const summary = useViewState((state) => summarizeList(state, list));
  const counts = useViewState(useShallow(countListedWrites));
  const isOnlyRisk = useViewState((state) => selectLossFigures(state).lost === 0) && counts.lost > 0;
  const names = { lost: isOnlyRisk ? "Writes at risk" : "Lost writes", failed: "Unsuccessful writes" };
  return (
    <DialogFrame
      title={shard === undefined ? names[list] : `${names[list]} in shard ${shardName(shard)}`}
      description={summary}
      focus="dialog"
      wide
    >
      {isWithheld || counts.lost === 0 || counts.failed === 0 ? null : (
        <SegmentedControl<WriteListName>
          label="Which writes to list"
          value={list}
          choices={[
            { value: "lost", label: names.lost },
            { value: "failed", label: names.failed },
          ]}
          onChoose={(choice) => openDialog({ kind: "writes", list: choice })}
        />
      )}
      {isWithheld || counts[list] === 0 ? null : <Writes list={list} onLeave={leave} />}
      <div className="push-right">
        <Button onClick={() => openDialog({ kind: "verdicts" })}>Show the guarantees</Button>
      </div>
    </DialogFrame>
  );
}
