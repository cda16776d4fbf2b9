/** The button with the name of the kind of store. It also has N, W and R after one of them has changed. */
import { ChevronDown } from "lucide-react";
import type { ClusterConfig } from "../../../model/protocol/config.ts";
import { policyInForce, requiredCopies } from "../../../model/protocol/inForce.ts";
import { plural } from "../../store/format.ts";
import { MODE_TITLES } from "../../store/kindOfRun.ts";
import { barFiguresOf } from "../../store/signs.ts";
import { useView } from "../appContext.ts";
import { PopupButton, popup } from "../controls/PopupButton.tsx";
import { KindDots } from "./KindDots.tsx";

const KindPopup = popup("The kinds of store", () => import("./KindPopup.tsx"));

/** A small button that opens the list of kinds of store, beside controls that already show the present kind. */
export function MoreKinds() {
  return (
    <PopupButton className="kind-open" kind="icon" name="Kinds of store" opens="dialog" popup={KindPopup}>
      <ChevronDown size={18} aria-hidden="true" />
    </PopupButton>
  );
}

/**
 * The numbers N, W and R with what they count. R counts only where reads wait for several answers. In a store of shards
 * each shard has N copies, and there can be more machines.
 */
function numbersOf(cluster: ClusterConfig, hasShards: boolean) {
  const [servers, copies] = [cluster.replicaCount, requiredCopies(cluster)];
  const answers = policyInForce(cluster) === "quorum" ? cluster.readQuorum : 1;
  const [one, many] = hasShards ? ["copy of each shard", "copies of each shard"] : ["server", "servers"];
  return [
    { letter: "N", value: servers, words: servers === 1 ? one : many },
    { letter: "W", value: copies, words: copies === 1 ? "copy before “saved”" : "copies before “saved”" },
    { letter: "R", value: answers, words: answers === 1 ? "server answers" : "servers answer" },
  ];
}

/** The name of the kind of store. Of a store of shards, a narrow bar names the shards and not their mode. */
function kindName({ mode }: ClusterConfig, shards: number | undefined, isNarrow: boolean): string {
  if (shards === undefined) return MODE_TITLES[mode];
  return isNarrow ? plural(shards, "shard") : `${MODE_TITLES[mode]}, ${plural(shards, "shard")}`;
}

interface KindButtonProps {
  readonly cluster: ClusterConfig;
  /** True if there is room only for the name of the kind. */
  readonly isNarrow: boolean;
  /** True if there is room for the words beside N, W and R. */
  readonly hasWords: boolean;
}

/** The button with the name of the kind of store. It opens the list of kinds and numbers. */
export function KindButton({ cluster, isNarrow, hasWords }: KindButtonProps) {
  const hasNumbers = useView((state) => barFiguresOf(state).quorums && !state.showsAll) && !isNarrow;
  const shards = useView((state) => state.store?.config.count);
  return (
    <div className="kind row">
      <PopupButton className="kind-button kind-open" opens="dialog" popup={KindPopup}>
        <KindDots cluster={cluster} />
        <span>{kindName(cluster, shards, isNarrow)}</span>
        <ChevronDown size={16} aria-hidden="true" />
      </PopupButton>
      {hasNumbers ? (
        <PopupButton kind="quiet" opens="dialog" popup={KindPopup}>
          {numbersOf(cluster, shards !== undefined).map(({ letter, value, words }) => (
            <span key={letter} className="quiet plain">
              {letter} <strong className="ink">{value}</strong>{" "}
              <span className={hasWords ? undefined : "only-read"}>{words}</span>
            </span>
          ))}
        </PopupButton>
      ) : null}
    </div>
  );
}
