/** The timeline's outages in a run from the drill. The cell's outage replaces those that join several clients' waits. */
import { nameOf } from "../../../../base/ids.ts";
import { maxTime } from "../../../../base/units.ts";
import type { DrillResult } from "../../../store/drillResult.ts";
import type { OutageHistory, TimelineOutage } from "../../../store/requests/outageHistory.ts";
import type { ViewState } from "../../../store/viewStore.ts";

/** The timeline repaints whenever it gets a new object. */
const cache = new WeakMap<OutageHistory, { readonly key: readonly unknown[]; readonly outages: OutageHistory }>();

export function selectCellOutages(state: ViewState, result: DrillResult): OutageHistory {
  const { outages, sharded, virtualNow } = state;
  const { outage: cell, isolatedClients, endsAt } = result;
  const knownUntil = outages.knownUntil ?? virtualNow;
  const [hasCellBegun, hasCellEnded, isPastEnd] = [
    cell && knownUntil >= cell.from,
    cell && knownUntil >= cell.to,
    knownUntil > endsAt,
  ];
  const key = [result, sharded?.selectedShard, hasCellBegun, hasCellEnded, isPastEnd];
  const cached = cache.get(outages);
  if (cached?.key.every((part, index) => part === key[index])) return cached.outages;

  const replace = (spans: readonly TimelineOutage[], hasCell: boolean): readonly TimelineOutage[] => {
    const cellOutage = cell && hasCellBegun && hasCell ? cell : undefined;
    const otherOutages = spans.flatMap((span): readonly TimelineOutage[] => {
      const { from, to = knownUntil, clients } = span;
      // The drill has measured nothing after its end.
      if (to > endsAt) return [{ ...span, from: maxTime(from, endsAt) }];
      const isLeftOut = clients.every((id) => isolatedClients.includes(nameOf(id)));
      return isLeftOut || (cellOutage && from <= cellOutage.to && to >= cellOutage.from)
        ? []
        : [{ ...span, figure: "" }];
    });
    if (cellOutage === undefined) return otherOutages;
    const { client, from, to, figure } = cellOutage;
    const bar = { from, clients: [client], isOneWait: true, ...(hasCellEnded ? { to, figure } : { to: undefined }) };
    return [...otherOutages, bar].sort((a, b) => a.from - b.from);
  };
  const isOverview = outages.byShard.length > 0;
  const shownOutages = {
    ...outages,
    overall: replace(outages.overall, isOverview || (sharded?.selectedShard ?? 0) === cell?.shard),
    byShard: outages.byShard.map((spans, shard) => replace(spans, shard === cell?.shard)),
  };
  cache.set(outages, { key, outages: shownOutages });
  return shownOutages;
}
