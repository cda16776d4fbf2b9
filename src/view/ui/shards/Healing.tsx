/** The signs of a store that heals: the time until a silent machine is given up, and the copies that grow anew. */
import type { CSSProperties } from "react";
import type { Strength } from "../../../model/protocol/healing.ts";
import { outlookOf } from "../../words/storeHealing.ts";
import { useView } from "../appContext.ts";

/** The two lines beside the name of a shard that lacks a copy: the number that it has, and when that changes. */
export function Lacking({ shard, strength }: { readonly shard: number; readonly strength: Strength }) {
  const outlook = useView(({ store, virtualNow }) => store && outlookOf(store, shard, virtualNow));
  return (
    <span className="shards-state if-room late">
      <span>
        <b className="block">
          {strength.together} of {strength.voters}
        </b>{" "}
        {outlook}
      </span>
    </span>
  );
}

/** A new copy that has the share `done` of its data; with undefined, the place that is kept for one. */
export function Growing({ done }: { readonly done: number | undefined }) {
  return (
    <span className="shards-arriving centre rows gap-0 cover" style={{ "--done": done ?? 0 } as CSSProperties}>
      <span aria-hidden="true" />
      <span className="only-read">{done === undefined ? "the place for a new copy" : "a new copy, "}</span>
      {done === undefined ? null : <b className="unbroken late">{Math.round(done * 100)} %</b>}
    </span>
  );
}
