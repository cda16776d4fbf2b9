import { ChevronDown } from "lucide-react";
import type { ReactNode } from "react";
import { shardName } from "../../../../model/protocol/shards/shards.ts";
import { lazyPopup, PopupButton } from "../../shared/controls/PopupButton.tsx";
import { useViewState } from "../../shared/hooks/appContext.ts";

const ShardMenu = lazyPopup("The list of shards", () => import("./ShardMenu.tsx"));

/** The button that names the opened shard and opens the list of shards. A crowded toolbar shows only its letter. */
export function ShardSwitcher({ isCompact }: { readonly isCompact: boolean }): ReactNode {
  const shard = useViewState((state) => state.shard);
  if (shard === undefined) return null;
  const name = `Shard ${shardName(shard)}`;
  return (
    <PopupButton className="bar-view bar-shard" name={name} popupKind="menu" popup={ShardMenu}>
      {isCompact ? shardName(shard) : name}
      <ChevronDown size={16} aria-hidden="true" />
    </PopupButton>
  );
}
