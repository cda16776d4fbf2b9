/** The shard switcher's list. It leads to the same view of another shard, and says which shards are in trouble. */

import { Menu } from "@base-ui/react/menu";
import { Check } from "lucide-react";
import type { ReactNode } from "react";
import { plural } from "../../../../base/formatText.ts";
import { countUnsuccessful } from "../../../../model/protocol/requests/requests.ts";
import { shardName } from "../../../../model/protocol/shards/shards.ts";
import { showShard } from "../../../controllers/viewNavigation.ts";
import { diagnoseShards } from "../../../narration/shards/shardProblemLabels.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { countLossFigures } from "../../../store/writes/lostWrites.ts";
import { MenuItemLabel } from "../../shared/controls/MenuItemLabel.tsx";
import type { PopupProps } from "../../shared/controls/PopupButton.tsx";
import { PopupMenu } from "../../shared/controls/PopupMenu.tsx";
import { useEqualViewState, useServices, useViewState } from "../../shared/hooks/appContext.ts";
import "./viewMenu.css";

interface ShardChoice {
  /** Undefined for the overview. */
  readonly shard: number | undefined;
  readonly name: string;
  readonly note: string | undefined;
}

function listChoices({ sharded, config, clients }: ViewState): readonly ShardChoice[] {
  if (sharded === undefined || config === undefined) return [];
  const problems = diagnoseShards(sharded, config.cluster, clients);
  const shards = sharded.shards.map((shardFrame, shard): ShardChoice => {
    const problem = problems[shard]?.blockedReason;
    const { lost, atRisk } = countLossFigures(shardFrame);
    const failed = countUnsuccessful(shardFrame.requests.writes);
    const notes = [
      ...(problem === undefined ? [] : [`cannot write: ${problem}`]),
      ...(lost === 0 ? [] : [plural(lost, "lost write")]),
      ...(atRisk === 0 ? [] : [`${plural(atRisk, "write")} at risk`]),
      ...(failed === 0 ? [] : [plural(failed, "unsuccessful write")]),
    ];
    return { shard, name: `Shard ${shardName(shard)}`, note: notes.join(", ") || undefined };
  });
  return [{ shard: undefined, name: "All shards", note: "The machines and their replicas" }, ...shards];
}

export default function ShardMenu(props: PopupProps): ReactNode {
  const choices = useEqualViewState(listChoices);
  const openShard = useViewState(({ shard }) => shard);
  const services = useServices();
  return (
    <PopupMenu {...props} align="start">
      <Menu.RadioGroup className="view-menu" aria-label="Shards" value={openShard}>
        {choices.map(({ shard, name, note }) => (
          <Menu.RadioItem
            key={name}
            className="menu-item"
            value={shard ?? -1}
            closeOnClick
            onClick={() => void showShard(services, shard)}
          >
            <Menu.RadioItemIndicator className="view-menu-check" keepMounted>
              <Check size={16} aria-hidden="true" />
            </Menu.RadioItemIndicator>
            <MenuItemLabel name={name} note={note} />
          </Menu.RadioItem>
        ))}
      </Menu.RadioGroup>
    </PopupMenu>
  );
}
