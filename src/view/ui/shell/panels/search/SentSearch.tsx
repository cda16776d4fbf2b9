/** The outcome of a search that a client really sent. Unlike a preview, its results never change once they have arrived. */

import type { ReactNode } from "react";
import { formatClock } from "../../../../../base/formatTime.ts";
import type { UserSearch, UserSearchHit } from "../../../../../model/protocol/requests/receipt.ts";
import {
  describeSearchOutcome,
  describeSearchQuality,
  describeSearchRouting,
} from "../../../../narration/search/clientSearchText.ts";
import { describeHitFault, formatProductValue } from "../../../../narration/search/productNotes.ts";
import { selectHasController } from "../../../../store/clusterKind.ts";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { ResultRow, ResultSourceCaption } from "./ResultRow.tsx";
import { SentSearchLinks } from "./SentSearchLinks.tsx";

interface HitProps {
  readonly hit: UserSearchHit;
  readonly isAbsent: boolean;
}

function Hit({ hit, isAbsent }: HitProps): ReactNode {
  const services = useServices();
  const { id, name, score, item, latestPayload, fault, loss } = hit;
  const isWrong = fault !== undefined && fault !== "unconfirmed";
  const style = !isWrong ? "muted" : loss === "lost" ? "lost strong" : "stale-value";
  const price = item === undefined || isAbsent ? "" : formatProductValue(item.payload);
  const current = latestPayload === undefined ? "" : formatProductValue(latestPayload);
  const note = fault && (
    <>
      <span className={style}>{describeHitFault(hit)}</span>
      {current === "" || current === price ? "" : ` should be ${current}`}
    </>
  );
  const row = { id, name: item?.payload.name ?? name, payload: item?.payload, score, isAbsent, isWrong, note };
  return <ResultRow {...row} value={price} onPress={item && (() => services.store.getState().openResult(item))} />;
}

export function SentSearch({ search }: { readonly search: UserSearch }): ReactNode {
  const { neighbours, missing, startedAt, outcome } = search;
  const hasController = useViewState(selectHasController);
  return (
    <>
      <div role="status">
        <ResultSourceCaption label={`${outcome === "skipped" ? "Not sent" : "Sent"} at ${formatClock(startedAt)}:`}>
          {describeSearchOutcome(search)}
        </ResultSourceCaption>
      </div>
      <SentSearchLinks isPending={outcome === "pending"} />
      {neighbours.length + missing.length === 0 ? null : (
        <ol className="results column" aria-label="Results">
          {[...neighbours, ...missing]
            .sort((a, b) => b.score - a.score)
            .map((hit) => (
              <Hit key={`${hit.id} ${hit.fault}`} hit={hit} isAbsent={missing.includes(hit)} />
            ))}
        </ol>
      )}
      <p className="note pad-y-1">
        {describeSearchQuality(search)} {describeSearchRouting(search, hasController)}
      </p>
    </>
  );
}
