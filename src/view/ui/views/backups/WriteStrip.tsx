/** The writes, the backups and the bulk delete. It is separate from the time axis, because a restore does not rewind. */
import type { ReactNode } from "react";
import type { Micros } from "../../../../base/units.ts";
import type { BackupOverview, RestorePoint } from "../../../../model/protocol/backups/backups.ts";
import { describeStrip, formatItems, formatMoment } from "../../../narration/backups/restoreText.ts";
import { chooseLabelledBackups, containsWrite, createStripScale } from "./stripLayout.ts";

const WRITE_OUTCOMES = ["kept", "replayed", "discarded"] as const;
type WriteOutcome = (typeof WRITE_OUTCOMES)[number];

/** The marks differ in shape as well as in colour. Each path starts with its y coordinate. */
const MARKS: Readonly<Record<WriteOutcome, string>> = { kept: "3v4", replayed: "1v8", discarded: "1v3m0 2v3" };

interface WriteStripProps {
  readonly overview: BackupOverview;
  readonly showsContents: boolean;
  /** The restore that the user is considering. Without it, the strip shows the latest completed restore. */
  readonly plannedRestore?: RestorePoint | undefined;
  /** The slider, which covers the strip. */
  readonly children?: ReactNode;
}

/** Shifts a label so that it stays inside the strip at both ends. */
const placeLabel = (percent: number) => ({ left: `${percent}%`, translate: `-${percent}%` });

export function WriteStrip({ overview, showsContents, plannedRestore, children }: WriteStripProps) {
  const { at, backups, deletion, category, clusterRestores, writeTimes, omittedUntil } = overview;
  const scale = createStripScale(overview);
  const x = (time: Micros) => `${scale(time)}%`;
  const point = plannedRestore ?? clusterRestores.at(-1);
  const labelledBackups = chooseLabelledBackups(backups, point?.backupAt ?? deletion?.at ?? at);
  const outcomeAt = (time: Micros): WriteOutcome => {
    if (!containsWrite(clusterRestores, plannedRestore?.to ?? at, time)) return "discarded";
    return point !== undefined && time > point.backupAt && time <= point.to ? "replayed" : "kept";
  };
  const groups = WRITE_OUTCOMES.map((outcome) => ({
    outcome,
    times: writeTimes.filter((time) => scale(time) >= 0 && outcomeAt(time) === outcome),
  })).filter(({ times }) => times.length > 0);
  const deletedAt = deletion !== undefined && scale(deletion.at) >= 0 ? deletion.at : undefined;
  const omittedRange =
    omittedUntil === undefined || scale(omittedUntil) <= 0
      ? undefined
      : { width: scale(omittedUntil), text: `Writes before ${formatMoment(omittedUntil)} are not shown.` };
  return (
    <>
      <div className="backup-strip">
        <div role="img" aria-label={describeStrip(overview, showsContents)}>
          <div className="backup-cards">
            {backups.length === 0 ? <span className="muted">No backups yet</span> : null}
            {labelledBackups.map(({ to, items }) => (
              <p key={to} data-chosen={to === point?.backupAt}>
                <b className="strong">backup {formatMoment(to)}</b>
                {showsContents ? <span>{formatItems(items, category)}</span> : null}
              </p>
            ))}
          </div>
          <svg className="backup-stems" aria-hidden="true">
            {labelledBackups.map(({ to }, index) => (
              <line key={to} x1={`${(100 * (index + 0.5)) / labelledBackups.length}%`} x2={x(to)} y2="85%" />
            ))}
            {backups.map(({ to }) => (
              <circle key={to} cx={x(to)} cy="85%" r="0.22em" />
            ))}
          </svg>
          <svg className="backup-writes" viewBox="0 0 100 10" preserveAspectRatio="none" aria-hidden="true">
            {omittedRange === undefined ? null : <path d={`M0 5H${omittedRange.width}`} strokeDasharray="3 6" />}
            {groups.map(({ outcome, times }) => (
              <path
                key={outcome}
                data-fate={outcome}
                d={times.map((time) => `M${scale(time)} ${MARKS[outcome]}`).join("")}
              />
            ))}
            {deletedAt === undefined ? null : <path className="backup-delete" d={`M${scale(deletedAt)} -1v12`} />}
          </svg>
          <div className="backup-labels strong">
            {point === undefined || scale(point.to) < 0 ? null : (
              <>
                <i style={{ left: x(point.to) }} />
                <span className="backup-point" style={placeLabel(scale(point.to))}>
                  {plannedRestore === undefined
                    ? `restored to ${formatMoment(point.to)}`
                    : `‹ ${formatMoment(point.to)} ›`}
                </span>
              </>
            )}
          </div>
        </div>
        {children}
      </div>
      <p className="backup-legend muted">
        {omittedRange === undefined ? null : (
          <span>
            <svg viewBox="0 0 10 10" aria-hidden="true">
              <path d="M0 5h2m2 0h2m2 0h2" />
            </svg>
            {omittedRange.text}
          </span>
        )}
        {groups.map(({ outcome }) => (
          <span key={outcome} aria-hidden="true">
            <svg viewBox="0 0 10 10" aria-hidden="true">
              <path data-fate={outcome} d={[2, 5, 8].map((left) => `M${left} ${MARKS[outcome]}`).join("")} />
            </svg>
            {outcome === "kept" ? "writes" : outcome}
          </span>
        ))}
        {deletedAt === undefined ? null : (
          <span aria-hidden="true">
            <svg viewBox="0 0 10 10" aria-hidden="true">
              <path className="backup-delete" d="M6 0v10" />
            </svg>
            bad delete
          </span>
        )}
      </p>
    </>
  );
}
