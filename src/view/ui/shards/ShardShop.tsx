/** The shop panel for all shards: a summary of all answers to customers, and a list of the last searches. */
import { formatClock } from "../../../base/instants.ts";
import { withCapital } from "../../../base/wording.ts";
import type { MergedAnswer } from "../../../model/protocol/shards.ts";
import { nprobeWords } from "../../store/commandWords.ts";
import { worthWords } from "../../words/storeSearch.ts";
import { shopName } from "../../words/wording.ts";
import { useServices, useView } from "../appContext.ts";
import { ServedFigures } from "../panels/shop/Served.tsx";

/** One of the last searches. Pressing it shows the part of each shard in it. */
function Searched({ answer }: { readonly answer: MergedAnswer }) {
  const { store } = useServices();
  const { client, askedAt } = answer;
  const name = withCapital(shopName(client));
  const isShown = useView(({ storeSearch }) => storeSearch?.client === client && storeSearch.at === askedAt);
  const worth = worthWords(answer);
  const show = () =>
    store.setState({
      storeSearch: isShown ? undefined : { client, at: askedAt, label: `${name}, ${formatClock(askedAt)}`, answer },
    });
  return (
    <li>
      <button type="button" className="link-button" aria-pressed={isShown} onClick={show}>
        {name}, {formatClock(askedAt)}
      </button>{" "}
      <span className={worth === "right" ? undefined : "late block"}>{worth}</span>
    </li>
  );
}

/** The shop panel of a store of shards, on how well customers are served. */
export default function ShardShop() {
  const served = useView(({ store }) => store?.served);
  const answers = useView(({ store }) => store?.answers);
  const asked = useView(({ store }) => nprobeWords(store?.config.nprobe));
  if (served === undefined || answers === undefined) return null;
  const { right, wrong, partial, none } = served;
  const figures = [
    ["served right", right],
    ["wrong", wrong],
    ["lacked a shard", partial],
    ["no answer", none],
  ] as const;
  const last = answers.filter(({ outcome }) => outcome !== "skipped").toReversed();
  return (
    <div className="rows gap-3">
      <h3>All customers so far</h3>
      <p className="note">Each search asks {asked}, and a customer sees the best of what it finds.</p>
      <ServedFigures figures={figures} />
      <h3>Their last searches</h3>
      {last.length === 0 ? (
        <p className="rows quiet starts pad-y-2">No answer yet.</p>
      ) : (
        <ul className="rows">
          {last.map((answer) => (
            <Searched key={answer.number} answer={answer} />
          ))}
        </ul>
      )}
    </div>
  );
}
