/** Covers the strip of writes, so that a drag, a tap or a key moves the restore point. */
import type { KeyboardEvent, PointerEvent } from "react";
import type { BackupOverview, RestorePoint } from "../../../../model/protocol/backups/backups.ts";
import { describeCost, formatMoment } from "../../../narration/backups/restoreText.ts";
import { findNearestPoint, findPointForKey } from "./restorePoints.ts";
import { chooseLabelledBackups, createStripScale } from "./stripLayout.ts";

interface RestoreSliderProps {
  readonly overview: BackupOverview;
  readonly points: readonly RestorePoint[];
  readonly value: RestorePoint;
  readonly onChange: (point: RestorePoint) => void;
}

export function RestoreSlider({ overview, points, value, onChange }: RestoreSliderProps) {
  const follow = ({ currentTarget, clientX, pointerId }: PointerEvent) => {
    if (!currentTarget.hasPointerCapture(pointerId)) return;
    const { left, width } = currentTarget.getBoundingClientRect();
    const scale = createStripScale(overview);
    onChange(findNearestPoint(points, ({ to }) => Math.abs(left + (scale(to) * width) / 100 - clientX)) ?? value);
  };
  const startDrag = (event: PointerEvent) => {
    if (event.button !== 0 || event.target !== event.currentTarget) return;
    event.currentTarget.setPointerCapture(event.pointerId);
    follow(event);
  };
  const step = (event: KeyboardEvent) => {
    const next = findPointForKey(points, value, event.key);
    if (next === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    event.stopPropagation();
    onChange(next);
  };
  return (
    <div
      className="backup-slider"
      role="slider"
      tabIndex={0}
      aria-label="Restore point"
      aria-valuemin={0}
      aria-valuemax={points.length - 1}
      aria-valuenow={points.indexOf(value)}
      aria-valuetext={`${formatMoment(value.to)}. ${describeCost(value, overview.category)}.`}
      onPointerDown={startDrag}
      onPointerMove={follow}
      onKeyDown={step}
    >
      {/* The backups' labels are not placed by time, so each needs its own target. */}
      {chooseLabelledBackups(overview.backups, value.backupAt).map((backup) => (
        <span key={backup.to} onPointerDown={() => onChange(backup)} />
      ))}
    </div>
  );
}
