/** One write in the list: which write it was, what happened to it, and the ways to its moments and its explanation. */

import { capitalize } from "../../../../base/formatText.ts";
import { formatClock } from "../../../../base/formatTime.ts";
import { OUTCOME_WORDS, type WriteLoss } from "../../../../model/protocol/requests/outcomes.ts";
import type { FailureStep } from "../../../../model/protocol/requests/requests.ts";
import type { FailedWrite, ListedWrite, LostWrite, WriteMoment } from "../../../../model/protocol/writes/writeList.ts";
import { seekTo } from "../../../controllers/timeline/seek.ts";
import { getShownShard } from "../../../store/shards/shardSelection.ts";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { useNarrationContext } from "../../shared/hooks/narrationContext.ts";
import { describeListedWrite, explainFailure, explainLoss } from "./writeListText.ts";

interface RowProps<Write> {
  readonly write: Write;
  /** Called before the page shows a moment or an explanation. */
  readonly onLeave: () => void;
}

interface NamedMoment extends WriteMoment {
  readonly verb: string;
}

interface WriteRowProps extends RowProps<ListedWrite> {
  readonly outcome: WriteLoss | FailureStep;
  readonly reason: string;
  /** True if the write is lost or doomed, so that replays can test the causes. */
  readonly hasCauses?: boolean;
  /** In order of time. "Why?" explains the last one. */
  readonly moments: readonly [NamedMoment, ...NamedMoment[]];
}

function WriteRow({ write, outcome, reason, hasCauses, moments, onLeave }: WriteRowProps) {
  const services = useServices();
  const isSharded = useViewState((state) => state.sharded !== undefined);
  // A what-if preview is frozen, and a seek would go to the same time in the user's own run.
  const canSeek = useViewState((state) => state.preview === undefined);
  const text = describeListedWrite(write, useNarrationContext(), isSharded);
  const { shard } = write;
  const word = capitalize(OUTCOME_WORDS[outcome]);
  // Opening another shard would end the preview, too.
  const canExplain = useViewState((state) => canSeek || getShownShard(state) === shard);
  const explain = (): void => {
    const { at, sequence } = moments.at(-1) ?? moments[0];
    onLeave();
    services.store.getState().askWhy({ kind: hasCauses ? "outcome" : "fact", at, sequence }, shard);
  };
  const showMoment = async ({ at, sequence }: WriteMoment, label: string): Promise<void> => {
    onLeave();
    await seekTo(services, { at, sequence, shard });
    services.store.getState().notify(`${label}: ${text}.`);
  };
  return (
    <li className="border-above pad-y-1 pad-x-1">
      <div className="row justify-between">
        <p className="strong wrap-anywhere">{text}</p>
        {canExplain ? (
          <button
            type="button"
            className="link-button tap-target flex-none"
            aria-label={`Why? ${word}: ${text}`}
            onClick={explain}
          >
            Why?
          </button>
        ) : null}
      </div>
      <p>
        <strong className={outcome === "lost" ? "lost" : "warning"}>{word}.</strong> {reason}
      </p>
      <p className="row wrap gap-3">
        {moments.map((moment) => {
          const label = `${moment.verb} at ${formatClock(moment.at)}`;
          return canSeek ? (
            <button
              key={label}
              type="button"
              className="link-button tap-target"
              aria-label={`${label}: ${text}. Go to this moment`}
              onClick={() => void showMoment(moment, label)}
            >
              {label}
            </button>
          ) : (
            <span key={label}>{label}</span>
          );
        })}
      </p>
    </li>
  );
}

export function LostWriteRow({ write, onLeave }: RowProps<LostWrite>) {
  const { ended, lost, isLate, outcome } = write;
  const isAtRisk = write.loss === "atRisk";
  const acknowledged = { ...ended, verb: isLate ? "Acknowledged late" : "Acknowledged" };
  return (
    <WriteRow
      write={write}
      outcome={write.loss}
      reason={explainLoss(write)}
      hasCauses={outcome !== "stranded"}
      moments={lost === undefined ? [acknowledged] : [acknowledged, { ...lost, verb: isAtRisk ? "Replaced" : "Lost" }]}
      onLeave={onLeave}
    />
  );
}

export function FailedWriteRow({ write, onLeave }: RowProps<FailedWrite>) {
  return (
    <WriteRow
      write={write}
      outcome={write.outcome}
      reason={explainFailure(write)}
      moments={[{ ...write.ended, verb: "Given up" }]}
      onLeave={onLeave}
    />
  );
}
