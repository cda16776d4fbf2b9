/** The timeline's outages in a run from the drill. The cell's outage replaces those that join several clients' waits. */
import { nameOf } from "../../../../base/ids.ts";
import { later } from "../../../../base/units.ts";
import type { DrillResult } from "../../../store/drillResult.ts";
import type { OutageHistory, TimelineOutage } from "../../../store/requests/outageHistory.ts";
import type { ViewState } from "../../../store/viewStore.ts";

/** The timeline repaints whenever it gets a new object. */
const cache = new WeakMap<OutageHistory, { readonly key: readonly unknown[]; readonly shown: OutageHistory }>();

export function selectCellOutages(state: ViewState, result: DrillResult): OutageHistory {
  const { outages, sharded, virtualNow } = state;
  const { outage: cell, isolatedClients, endsAt } = result;
  const known = outages.knownUntil ?? virtualNow;
  const [hasBegun, isOver, isPastEnd] = [cell && known >= cell.from, cell && known >= cell.to, known > endsAt];
  const key = [result, sharded?.shown, hasBegun, isOver, isPastEnd];
  const cached = cache.get(outages);
  if (cached?.key.every((part, at) => part === key[at])) return cached.shown;

  const replace = (spans: readonly TimelineOutage[], hasCell: boolean): readonly TimelineOutage[] => {
    const own = cell && hasBegun && hasCell ? cell : undefined;
    const others = spans.flatMap((span): readonly TimelineOutage[] => {
      const { from, to = known, clients } = span;
      // The drill has measured nothing after its end.
      if (to > endsAt) return [{ ...span, from: later(from, endsAt) }];
      const isLeftOut = clients.every((id) => isolatedClients.includes(nameOf(id)));
      return isLeftOut || (own && from <= own.to && to >= own.from) ? [] : [{ ...span, figure: "" }];
    });
    if (own === undefined) return others;
    const { client, from, to, figure } = own;
    const bar = { from, clients: [client], isOneWait: true, ...(isOver ? { to, figure } : { to: undefined }) };
    return [...others, bar].sort((a, b) => a.from - b.from);
  };
  const isOverview = outages.byShard.length > 0;
  const shown = {
    ...outages,
    overall: replace(outages.overall, isOverview || (sharded?.shown ?? 0) === cell?.shard),
    byShard: outages.byShard.map((spans, shard) => replace(spans, shard === cell?.shard)),
  };
  cache.set(outages, { key, shown });
  return shown;
}
