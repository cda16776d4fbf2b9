/**
 * The effects of a machine's death that a person considers: on each shard, and together with each other machine's
 * death.
 */
import type { MachineId } from "../../../model/protocol/shards.ts";
import { shardNames } from "../../store/wholeStore.ts";
import type { Death, ShardFate } from "../../words/storeScene.ts";

const FATE_WORDS: Readonly<Record<ShardFate, string>> = {
  same: "goes on",
  elects: "elects, then goes on",
  stuck: "no more saves",
  silent: "no copy is left",
};

interface FateProps {
  readonly fate: ShardFate | undefined;
  /** Words on the new copies of the shard, in a store that heals. */
  readonly outlook: string | undefined;
}

/** The effect that the supposed death of a machine has on one shard, in words such as "goes on". */
export function FateText({ fate, outlook }: FateProps) {
  return fate === undefined ? null : (
    <>
      <span className={fate === "stuck" || fate === "silent" ? "late bold" : "quiet"}>{FATE_WORDS[fate]}</span>{" "}
      {outlook === undefined ? null : <span className="shards-more quiet one-line block">{outlook}</span>}
    </>
  );
}

interface SecondDeathProps {
  readonly death: Death;
  readonly machines: readonly MachineId[];
}

/** The last row of the table: the shards in which no shop could save after a second machine has died. */
export function SecondDeath({ death: { seconds, pairs }, machines }: SecondDeathProps) {
  return (
    <tr className="shards-second">
      <th scope="row">
        2nd death <span className="shards-more">stops saves to</span>
      </th>
      {machines.map((id) => {
        const second = seconds.find(({ machine }) => machine === id);
        const names = shardNames(second?.stopped ?? []);
        return (
          <td key={id} className="to-middle">
            {names.length > 0 ? <b className="late">{names.join(", ")}</b> : second === undefined ? "" : "none"}
          </td>
        );
      })}
      <td className="shards-part">
        <span className="quiet">
          {pairs.bad} of {pairs.all} pairs <span className="shards-more">stop saves somewhere</span>
        </span>
      </td>
    </tr>
  );
}
