/** Each replica with the products of one category. A product that is missing after the delete is a dashed outline. */

import type { BackupOverview } from "../../../../model/protocol/backups.ts";
import { DEFAULT_CATEGORY, formatItems } from "../../../narration/restoreText.ts";
import { useView } from "../../hooks/appContext.ts";
import { useHighlightedMember } from "../../lessons/LessonMarkers.tsx";
import { ReplicaBadge } from "../parts/ReplicaBadge.tsx";

const ROWS = 3;
const TENT = "m.5 .12l.42 .76h-.84z";
const BOX = "m.15 .15h.7v.7h-.7z";

export function ReplicaItems({ overview }: { readonly overview: BackupOverview }) {
  const replicas = useView((state) => state.replicas);
  const highlighted = useHighlightedMember();
  const { category, deletion } = overview;
  const deleted = deletion?.count ?? 0;
  const columns = Math.ceil(Math.max(15, deleted, ...overview.replicas.map(({ items = 0 }) => items)) / ROWS);
  const trace = (from: number, to: number) =>
    Array.from({ length: to - from }, (_, index) => from + index)
      .map((cell) => `M${cell % columns} ${Math.floor(cell / columns)}${category === DEFAULT_CATEGORY ? TENT : BOX}`)
      .join("");
  return (
    <ul className="backup-replicas" aria-label="Replicas">
      {replicas.map((replica) => {
        const items = overview.replicas.find(({ replicaId }) => replicaId === replica.replicaId)?.items;
        return (
          <li key={replica.replicaId} data-looked={replica.replicaId === highlighted ? "" : undefined}>
            <ReplicaBadge replica={replica} />{" "}
            {items === undefined ? null : (
              <p className="strong unbroken">
                <svg viewBox={`0 0 ${columns} ${ROWS}`} aria-hidden="true">
                  <path d={trace(0, items)} />
                  <path className="backup-missing" d={trace(items, deleted)} />
                </svg>
                {formatItems(items, category)}
              </p>
            )}
          </li>
        );
      })}
    </ul>
  );
}
