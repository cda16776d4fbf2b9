/** The search panel for all shards: the question of a shop, the results from each shard, and what is missing. */

import { withCapital } from "../../../base/wording.ts";
import { itemNames } from "../../../data/itemNames.ts";
import { type MergedAnswer, shardName } from "../../../model/protocol/shards.ts";
import { askWords, shownDataset, suggestionsFor } from "../../page/questions.ts";
import { nprobeWords } from "../../store/commandWords.ts";
import { answeredWords, FAULT_WORDS } from "../../words/storeSearch.ts";
import { shopName } from "../../words/wording.ts";
import { useServices, useView } from "../appContext.ts";
import { LinkButton } from "../controls/LinkButton.tsx";
import { SearchField } from "../panels/search/SearchField.tsx";
import { NearShards } from "./NearShards.tsx";
import { RoutingField } from "./RoutingField.tsx";
import { useAsking } from "./useAsking.ts";
import { productsOf, useShownAnswer } from "./useShownAnswer.ts";

function Found({ answer }: { readonly answer: MergedAnswer }) {
  const names = itemNames(useView(shownDataset));
  return (
    <>
      <p className="pad-y-3" role="status">
        {withCapital(shopName(answer.client))} {answer.outcome === "skipped" ? "wanted to search" : "searched"}.{" "}
        {withCapital(answeredWords(answer))}.
      </p>
      <table className="facts wide">
        <caption className="only-read">Products in the answer, and those that it lacks</caption>
        <thead>
          <tr>
            <th scope="col">Found</th>
            <th scope="col">Shard</th>
          </tr>
        </thead>
        <tbody>
          {productsOf(answer).map(({ id, shard, fault, isShown }) => (
            <tr key={id}>
              <td>
                {names.get(id) ?? id}
                {fault === undefined ? null : (
                  <span className="late block">
                    {" "}
                    {isShown ? "" : "not found: "}
                    {FAULT_WORDS[fault]}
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

/** The search panel of a store of shards. */
export default function ShardSearch() {
  const services = useServices();
  const { store } = services;
  const dataset = useView(shownDataset);
  const own = useView((state) => state.storeSearch);
  const asked = useView((state) => nprobeWords(state.store?.config.nprobe));
  const answer = useShownAnswer();
  const wanted = useView((state) => state.searchFocus);
  const [example] = suggestionsFor(dataset);
  useAsking("panel");
  return (
    <>
      <SearchField className="search-form" wanted={wanted} needsEnter />
      {own !== undefined ? (
        <p className="pad-y-3">
          “{own.label}”{" "}
          <LinkButton onPress={() => store.setState({ storeSearch: undefined })}>
            Show the shops’ searches again
          </LinkButton>
        </p>
      ) : example === undefined ? null : (
        <p className="rows quiet starts pad-y-2">
          A shop asks {asked}. Try <LinkButton onPress={() => askWords(services, example)}>{example}</LinkButton>
        </p>
      )}
      {answer === undefined ? <p className="rows quiet starts pad-y-2">No answer yet.</p> : <Found answer={answer} />}
      <RoutingField />
      <NearShards />
    </>
  );
}
