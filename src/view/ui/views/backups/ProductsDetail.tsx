/** One replica's products of a category, in the compact cluster. A deleted product is a dashed outline. */

import type { ReactNode } from "react";
import type { ReplicaId } from "../../../../base/ids.ts";
import type { BackupOverview } from "../../../../model/protocol/backups/backups.ts";
import { DEFAULT_CATEGORY, formatItems } from "../../../narration/backups/restoreText.ts";

const ROWS = 3;
/** More products than fit in this many columns are too small to see, so only their count is shown. */
const MAX_COLUMNS = 15;
const TRIANGLE_PATH = "m.5 .12l.42 .76h-.84z";
const SQUARE_PATH = "m.15 .15h.7v.7h-.7z";

interface ProductsProps {
  readonly overview: BackupOverview;
  readonly id: ReplicaId;
}

export function ProductCount({ overview, id }: ProductsProps): ReactNode {
  const items = overview.replicas.find(({ replicaId }) => replicaId === id)?.items;
  return items === undefined ? null : <b className="strong">{formatItems(items, overview.category)}</b>;
}

export function ProductMarks({ overview, id }: ProductsProps): ReactNode {
  const { category, deletion } = overview;
  const deleted = deletion?.count ?? 0;
  const columns = Math.ceil(Math.max(15, deleted, ...overview.replicas.map(({ items = 0 }) => items)) / ROWS);
  const trace = (from: number, to: number) =>
    Array.from({ length: to - from }, (_, index) => from + index)
      .map(
        (cell) =>
          `M${cell % columns} ${Math.floor(cell / columns)}${category === DEFAULT_CATEGORY ? TRIANGLE_PATH : SQUARE_PATH}`,
      )
      .join("");
  const items = overview.replicas.find(({ replicaId }) => replicaId === id)?.items;
  if (items === undefined || columns > MAX_COLUMNS) return null;
  return (
    <svg className="backup-products" viewBox={`0 0 ${columns} ${ROWS}`} aria-hidden="true">
      <path d={trace(0, items)} />
      <path className="backup-missing" d={trace(items, deleted)} />
    </svg>
  );
}
