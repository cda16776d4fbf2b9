/** Points out the followed item in search results. */
import { type ReactNode, useCallback } from "react";
import type { SessionReader } from "../../../../../model/protocol/session.ts";
import { describeRanks } from "../../../../narration/following/rankText.ts";
import { useViewState } from "../../../shared/hooks/appContext.ts";
import { useRunQuery } from "../../../shared/hooks/useRunQuery.ts";
import { MAX_SEARCH_K } from "./SearchControls.tsx";

const POLL_INTERVAL_MS = 500;

export function FollowedTag({ id }: { readonly id: string }): ReactNode {
  const isFollowed = useViewState(({ layout, chosenItem }) => layout.isFollowing && chosenItem === id);
  return isFollowed ? (
    <>
      {" "}
      <span className="result-followed small strong rounded pad-x-1 nowrap">followed</span>
    </>
  ) : null;
}

/** The item's rank on each replica, even where it has dropped out of the results. */
export function FollowedRanks(): ReactNode {
  const id = useViewState(({ followedItem }) => followedItem?.id);
  const name = useViewState(({ followedItem }) => followedItem?.latest?.payload.name);
  const comparison = useViewState((state) => state.comparison);
  const hasDroppedOut = comparison?.answers.some(
    ({ alive, neighbours }) => alive && neighbours.every((neighbour) => neighbour.id !== id),
  );
  const query = useViewState(({ answeredQuery }) => (hasDroppedOut ? answeredQuery.vector : undefined));
  const { answer: longer } = useRunQuery(
    useCallback(async (session: SessionReader) => query && session.query("search", query, MAX_SEARCH_K), [query]),
    { intervalMs: POLL_INTERVAL_MS },
  );
  const ranks = id && comparison && describeRanks(id, comparison, longer);
  if (name === undefined || !ranks) return null;
  return (
    <p className="search-source wrap-anywhere">
      {name}: <b className="block strong">{ranks}</b>
    </p>
  );
}
