/** The Search tab for a sharded cluster: the merged results, the shard that each came from, and what is missing. */

import { capitalize } from "../../../../../base/formatText.ts";
import { itemNames } from "../../../../../data/itemNames.ts";
import { type MergedAnswer, shardName } from "../../../../../model/protocol/shards.ts";
import { getExampleQueries, selectDataset, setTextQuery } from "../../../../controllers/searchQueries.ts";
import { describeNprobe } from "../../../../narration/commandText.ts";
import { describeShardResponses, RESULT_FAULT_TEXT } from "../../../../narration/shardedSearchText.ts";
import { formatClientName } from "../../../../narration/storyPhrases.ts";
import { LinkButton } from "../../../shared/controls/LinkButton.tsx";
import { useServices, useView } from "../../../shared/hooks/appContext.ts";
import { NprobeControl } from "../../../views/cluster/shards/NprobeControl.tsx";
import { listFoundAndMissing, useDisplayedSearch } from "../../../views/cluster/shards/useDisplayedSearch.ts";
import { useSearchOnQueryChange } from "../../../views/cluster/shards/useSearchOnQueryChange.ts";
import { SearchField } from "../../../views/parts/search/SearchField.tsx";
import { RoutingField } from "./RoutingField.tsx";

function Found({ answer }: { readonly answer: MergedAnswer }) {
  const names = itemNames(useView(selectDataset));
  return (
    <>
      <p className="pad-y-3" role="status">
        {capitalize(formatClientName(answer.client))} {answer.outcome === "skipped" ? "tried to search" : "searched"}.{" "}
        {capitalize(describeShardResponses(answer))}.
      </p>
      <table className="facts wide">
        <caption className="only-read">Products found and missed</caption>
        <thead>
          <tr>
            <th scope="col">Found</th>
            <th scope="col">Shard</th>
          </tr>
        </thead>
        <tbody>
          {listFoundAndMissing(answer).map(({ id, shard, fault, isShown }) => (
            <tr key={id}>
              <td>
                {names.get(id) ?? id}
                {fault === undefined ? null : (
                  <span className="warning block">
                    {" "}
                    {isShown ? "" : "not found: "}
                    {RESULT_FAULT_TEXT[fault]}
                  </span>
                )}
              </td>
              <td className="bold">{shardName(shard)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </>
  );
}

export default function ShardSearch() {
  const services = useServices();
  const { store } = services;
  const dataset = useView(selectDataset);
  const own = useView((state) => state.storeSearch);
  const asked = useView((state) => describeNprobe(state.sharded?.config.nprobe));
  const answer = useDisplayedSearch();
  const wanted = useView((state) => state.searchFocus);
  const [example] = getExampleQueries(dataset);
  useSearchOnQueryChange("panel");
  return (
    <>
      <SearchField className="search-form" wanted={wanted} needsEnter />
      {own !== undefined ? (
        <p className="pad-y-3">
          “{own.label}”{" "}
          <LinkButton onPress={() => store.setState({ storeSearch: undefined })}>
            Show the clients’ searches again
          </LinkButton>
        </p>
      ) : example === undefined ? null : (
        <p className="rows quiet starts pad-y-2">
          A client queries {asked}. Try{" "}
          <LinkButton onPress={() => setTextQuery(services, example)}>{example}</LinkButton>
        </p>
      )}
      {answer === undefined ? <p className="rows quiet starts pad-y-2">No results yet.</p> : <Found answer={answer} />}
      <RoutingField />
      <NprobeControl />
    </>
  );
}
