import type { ReactNode } from "react";
import { shardName } from "../../../model/protocol/shards.ts";
import { useView } from "../hooks/appContext.ts";

const OVERVIEW = "all";

/** Names the opened shard, and leads to the same view of another shard or back to the overview. */
export function ShardSwitcher(): ReactNode {
  const shard = useView((state) => state.shard);
  const count = useView(({ sharded }) => sharded?.shards.length ?? 0);
  const showShard = useView((state) => state.showShard);
  if (shard === undefined) return null;
  return (
    <select
      className="field-input bar-shard"
      aria-label="Shard"
      value={shard}
      onChange={({ target }) => showShard(target.value === OVERVIEW ? undefined : Number(target.value))}
    >
      <option value={OVERVIEW}>All shards</option>
      {Array.from({ length: count }, (_, at) => shardName(at)).map((name, at) => (
        <option key={name} value={at}>
          Shard {name}
        </option>
      ))}
    </select>
  );
}
